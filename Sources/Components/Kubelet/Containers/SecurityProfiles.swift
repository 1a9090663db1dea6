internal import KubernetesAPI

/// A pod's security context, as passed to the runtime. Pure.
enum SecurityProfiles {
    /// The namespaces of a pod's containers, or of its sandbox.
    static func namespaces(_ spec: CoreV1.PodSpec) -> CRI.NamespaceOption {
        CRI.NamespaceOption {
            $0.network = spec.hostNetwork ? .node : .pod
            $0.ipc = spec.hostIPC ? .node : .pod
            $0.pid = spec.hostPID ? .node : spec.shareProcessNamespace == true ? .pod : .container
        }
    }

    /// Returns the path of a container's `Localhost` seccomp profile below `directory`; nil if it has none.
    static func seccompFile(
        of container: CoreV1.Container,
        in spec: CoreV1.PodSpec,
        below directory: String
    ) throws(StartFailure) -> String? {
        let profile = container.securityContext?.seccompProfile ?? spec.securityContext?.seccompProfile
        guard let profile, profile.type == .localhost else { return nil }
        guard let name = profile.localhostProfile, !name.isEmpty else {
            throw StartFailure(.config, "localhostProfile must be set if seccompProfile type is Localhost.")
        }
        guard !name.hasPrefix("/"), !name.split(separator: "/").contains("..") else {
            throw StartFailure(.config, "localhostProfile \"\(name)\" must stay below the seccomp profile root")
        }
        return "\(directory)/\(name)"
    }

    /// - Parameter filtersAll: true if the runtime's default profile applies when none is specified; otherwise the
    ///   container is unconfined, as in Kubernetes.
    static func seccomp(_ profile: CoreV1.SeccompProfile?, filtersAll: Bool = false) -> CRI.SecurityProfile {
        let usual: CoreV1.ProfileType = filtersAll ? .runtimeDefault : .unconfined
        return Self.profile(type: profile?.type ?? usual, local: profile?.localhostProfile)
    }

    /// Returns nil if no profile is specified. The runtime's default profile then applies if the kernel has AppArmor.
    static func appArmor(_ profile: CoreV1.AppArmorProfile?) -> CRI.SecurityProfile? {
        profile.map { Self.profile(type: $0.type, local: $0.localhostProfile) }
    }

    private static func profile(type: CoreV1.ProfileType, local: String?) -> CRI.SecurityProfile {
        CRI.SecurityProfile {
            switch type {
            case .runtimeDefault: $0.profileType = .runtimeDefault
            case .localhost:
                $0.profileType = .localhost
                $0.localhostRef = local ?? ""
            default: $0.profileType = .unconfined
            }
        }
    }

    private static let maskedPaths = [
        "/proc/asound", "/proc/acpi", "/proc/kcore", "/proc/keys", "/proc/latency_stats", "/proc/timer_list",
        "/proc/timer_stats", "/proc/sched_debug", "/proc/scsi", "/proc/interrupts", "/sys/firmware",
        "/sys/devices/virtual/powercap",
    ]
    private static let readOnlyPaths = [
        "/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger",
    ]

    /// Returns the security context of one container.
    static func container(
        _ container: CoreV1.Container,
        in spec: CoreV1.PodSpec,
        filtersAll: Bool = false
    ) -> CRI.LinuxContainerSecurityContext {
        let own = container.securityContext
        let pod = spec.securityContext
        var context = CRI.LinuxContainerSecurityContext()
        context.namespaceOptions = Self.namespaces(spec)
        context.privileged = own?.privileged ?? false
        context.readonlyRootfs = own?.readOnlyRootFilesystem ?? false
        // Unless the container forbids privilege escalation, only its capabilities restrict it.
        context.noNewPrivs = own?.allowPrivilegeEscalation == false
        if let user = own?.runAsUser ?? pod?.runAsUser {
            context.runAsUser = CRI.Int64Value { $0.value = user }
        }
        if let group = own?.runAsGroup ?? pod?.runAsGroup {
            context.runAsGroup = CRI.Int64Value { $0.value = group }
        }
        context.supplementalGroups = (pod?.supplementalGroups ?? []) + (pod?.fsGroup.map { [$0] } ?? [])
        if pod?.supplementalGroupsPolicy == .strict { context.supplementalGroupsPolicy = .strict }
        if let capabilities = own?.capabilities {
            context.capabilities.addCapabilities = capabilities.add
            context.capabilities.dropCapabilities = capabilities.drop
        }
        context.seccomp = Self.seccomp(own?.seccompProfile ?? pod?.seccompProfile, filtersAll: filtersAll)
        if let appArmor = Self.appArmor(own?.appArmorProfile ?? pod?.appArmorProfile) { context.apparmor = appArmor }
        if let labels = own?.seLinuxOptions ?? pod?.seLinuxOptions { context.selinuxOptions = Self.labels(labels) }
        if !context.privileged, own?.procMount != .unmasked {
            context.maskedPaths = Self.maskedPaths
            context.readonlyPaths = Self.readOnlyPaths
        }
        return context
    }

    /// Returns the security context of a pod's sandbox.
    static func sandbox(_ spec: CoreV1.PodSpec) -> CRI.LinuxSandboxSecurityContext {
        var context = CRI.LinuxSandboxSecurityContext()
        context.namespaceOptions = Self.namespaces(spec)
        let pod = spec.securityContext
        context.privileged = (spec.initContainers + spec.containers).contains {
            $0.securityContext?.privileged == true
        }
        if let user = pod?.runAsUser { context.runAsUser = CRI.Int64Value { $0.value = user } }
        if let group = pod?.runAsGroup { context.runAsGroup = CRI.Int64Value { $0.value = group } }
        context.supplementalGroups = (pod?.supplementalGroups ?? []) + (pod?.fsGroup.map { [$0] } ?? [])
        context.seccomp.profileType = .runtimeDefault
        if let labels = pod?.seLinuxOptions { context.selinuxOptions = Self.labels(labels) }
        return context
    }

    private static func labels(_ options: CoreV1.SELinuxOptions) -> CRI.SELinuxOption {
        CRI.SELinuxOption {
            $0.user = options.user
            $0.role = options.role
            $0.type = options.type
            $0.level = options.level
        }
    }

    /// True if `runAsNonRoot` applies to a container.
    static func forbidsRoot(_ container: CoreV1.Container, in pod: CoreV1.Pod) -> Bool {
        container.securityContext?.runAsNonRoot ?? pod.spec.securityContext?.runAsNonRoot ?? false
    }

    /// The `runAsUser` that applies to a container; nil if its image decides.
    static func user(of container: CoreV1.Container, in pod: CoreV1.Pod) -> Int64? {
        container.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser
    }

    /// The reason a container violates `runAsNonRoot`; nil when it does not. `image` supplies the image's user, as
    /// known to the runtime.
    static func nonRootViolation(
        _ container: CoreV1.Container,
        in pod: CoreV1.Pod,
        image: CRI.Image?
    ) -> String? {
        guard Self.forbidsRoot(container, in: pod) else { return nil }
        let name = "\(pod.metadata.name)_\(pod.metadata.namespace)(\(pod.metadata.uid))"
        let suffix = "(pod: \"\(name)\", container: \(container.name))"
        if let user = Self.user(of: container, in: pod) {
            return user == 0 ? "container's runAsUser breaks non-root policy \(suffix)" : nil
        }
        if let image, image.hasUid, image.uid.value != 0 {
            guard !(0...Int64(Int32.max)).contains(image.uid.value) else { return nil }
            return "container has runAsNonRoot and image has an invalid user id (\(image.uid.value)). "
                + "(Must be 1-(\(Int32.max))): must be between 0 and \(Int32.max), inclusive \(suffix)"
        }
        guard let image, !image.hasUid, !image.username.isEmpty else {
            return "container has runAsNonRoot and image will run as root \(suffix)"
        }
        let user = image.username
        return "container has runAsNonRoot and image has non-numeric user (\(user)), "
            + "cannot verify user is non-root \(suffix)"
    }
}
