internal import KubernetesAPI

/// The checks of the Pod Security Standards, in the order in which their violations are reported.
enum PodSecurityChecks {
    /// The pod's violations of a level; empty when the level allows it.
    static func violations(_ pod: PodUnderCheck, _ level: PodSecurityLevel) -> [PodSecurityViolation] {
        let probeHosts = level.name != .privileged && level.isAtLeast(34) ? Self.probeHosts(pod) : nil
        // In a user namespace of its own, a pod's root has no privileges on the node.
        let isConfined = level.isAtLeast(35) && pod.spec.hostUsers == false
        switch level.name {
        case .privileged: return []
        case .baseline:
            return [
                Self.appArmor(pod), Self.addedCapabilities(pod), Self.hostNamespaces(pod), Self.hostPathVolumes(pod),
                Self.hostPorts(pod), probeHosts, Self.privileged(pod), isConfined ? nil : Self.procMount(pod),
                Self.seLinux(pod, level), Self.seccompType(pod), Self.sysctls(pod, level), Self.hostProcess(pod),
            ].compactMap { $0 }
        case .restricted:
            // The stricter check of a subject takes the place of the baseline's, from the version that has it.
            let baseline = [
                Self.appArmor(pod), level.isAtLeast(22) ? nil : Self.addedCapabilities(pod), Self.hostNamespaces(pod),
                Self.hostPorts(pod), probeHosts, Self.privileged(pod), level.isAtLeast(35) ? nil : Self.procMount(pod),
                Self.seLinux(pod, level),
                level.isAtLeast(19) ? nil : Self.seccompType(pod), Self.sysctls(pod, level), Self.hostProcess(pod),
            ]
            let restricted = [
                level.isAtLeast(8) ? Self.privilegeEscalation(pod, level) : nil,
                level.isAtLeast(22) ? Self.droppedCapabilities(pod, level) : nil,
                level.isAtLeast(35) ? Self.procMount(pod) : nil,
                Self.restrictedVolumes(pod), isConfined ? nil : Self.runAsNonRoot(pod),
                level.isAtLeast(23) && !isConfined ? Self.runAsUser(pod) : nil,
                level.isAtLeast(19) ? Self.seccompProfile(pod, level) : nil,
            ]
            return (baseline + restricted).compactMap { $0 }
        }
    }
}
