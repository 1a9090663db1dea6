internal import KubernetesAPI
internal import Wire

/// The debug profile, which sets a debug container's privileges: kubectl's `--profile`.
enum DebugProfile: String, Sendable, CaseIterable {
    case legacy, general, baseline, netadmin, restricted, sysadmin

    /// Applies the profile to the debug container.
    func apply(to container: inout CoreV1.Container, isOnNode: Bool) {
        switch self {
        case .legacy: break
        case .general:
            // A pod on a node can already see all processes.
            if isOnNode { container.securityContext = nil } else { Self.add(["SYS_PTRACE"], to: &container) }
        case .baseline: container.securityContext = nil
        case .netadmin: Self.add(["NET_ADMIN", "NET_RAW"], to: &container)
        case .restricted:
            container.securityContext = CoreV1.SecurityContext {
                $0.runAsNonRoot = true
                $0.capabilities = CoreV1.Capabilities { $0.drop = ["ALL"] }
                $0.allowPrivilegeEscalation = false
                $0.seccompProfile = CoreV1.SeccompProfile { $0.type = .runtimeDefault }
            }
        case .sysadmin:
            var context = container.securityContext ?? CoreV1.SecurityContext()
            context.privileged = true
            container.securityContext = context
        }
        if isOnNode, self.mountsRoot {
            container.volumeMounts.append(
                CoreV1.VolumeMount {
                    $0.name = Self.rootVolume
                    $0.mountPath = "/host"
                }
            )
        }
    }

    /// Changes the pod that is made on a node.
    func apply(toNodePod pod: inout CoreV1.Pod) {
        if self.mountsRoot {
            pod.spec.volumes.append(
                CoreV1.Volume {
                    $0.name = Self.rootVolume
                    $0.volumeSource.hostPath = CoreV1.HostPathVolumeSource { $0.path = "/" }
                }
            )
        }
        guard self.mountsRoot || self == .netadmin else { return }
        pod.spec.hostNetwork = true
        pod.spec.hostPID = true
        pod.spec.hostIPC = true
    }

    private static let rootVolume = "host-root"

    private var mountsRoot: Bool { self == .legacy || self == .general || self == .sysadmin }

    private static func add(_ capabilities: [String], to container: inout CoreV1.Container) {
        var context = container.securityContext ?? CoreV1.SecurityContext()
        var held = context.capabilities ?? CoreV1.Capabilities()
        held.add += capabilities.filter { !held.add.contains($0) }
        context.capabilities = held
        container.securityContext = context
    }
}
