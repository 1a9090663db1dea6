internal import KubernetesAPI

/// Builds a container's CRI configuration. Pure: the files and directories that it mounts exist already.
struct ContainerConfigBuilder {
    let pod: CoreV1.Pod
    let container: CoreV1.Container
    let request: StartRequest
    let node: NodeFacts
    let environment: EnvironmentBuilder.Variables
    /// The mounts, in the order in which they are applied.
    let mounts: [CRI.Mount]
    /// The runtime's ID of the target container, whose PID namespace this container joins.
    var target: String?
    /// The settings the container needs to use its devices.
    var devices = DeviceAccess()
    /// Block volumes.
    var blockDevices: [CRI.Device] = []
    /// The CPUs to run on; nil for any.
    var cpus: CPUSet?
    /// The pod's user namespace; nil for the host's.
    var users: CRI.UserNamespace?
    /// The path of the container's `Localhost` seccomp profile; nil for none.
    var seccompFile: String?
    /// True if the runtime's default seccomp profile applies when the pod specifies none.
    var filtersAllCalls = false
    /// True if the container's CPU limit is enforced.
    var enforcesCPULimits = true

    /// - Throws: `StartFailure` of stage `config` when the expanded command line is too large.
    func build() throws(StartFailure) -> CRI.ContainerConfig {
        let values = TextMap(self.environment.map { ($0.name, $0.value) })
        var config = CRI.ContainerConfig()
        config.metadata.name = self.container.name
        config.metadata.attempt = self.request.attempt
        config.image.image = self.request.imageReference
        config.image.userSpecifiedImage = self.container.image
        var expansion = VariableExpansion(bytesMax: VariableExpansion.processBytesMax)
        config.command = try self.container.command.map { word throws(StartFailure) in
            try expansion.expand(word, in: "the command") { values[$0] }
        }
        config.args = try self.container.args.map { word throws(StartFailure) in
            try expansion.expand(word, in: "the command with its args") { values[$0] }
        }
        config.workingDir = self.container.workingDir
        // The pod's own variables come last, so that they override those of device plugins.
        config.envs = (self.devices.variables + self.environment).map { variable in
            CRI.KeyValue {
                $0.key = variable.name
                $0.value = Array(variable.value.utf8)
            }
        }
        config.mounts = self.devices.mounts + self.mounts
        config.devices = self.devices.devices + self.blockDevices
        config.cdiDevices = self.devices.names.map { name in CRI.CDIDevice { $0.name = name } }
        config.labels = SandboxConfigBuilder.identity(self.pod.metadata)
        config.labels[KubernetesLabel.containerName] = self.container.name
        config.annotations = self.annotations.merging(self.devices.annotations) { own, _ in own }
        config.logPath = Self.logPath(self.container.name, restartCount: self.request.restartCount)
        config.stdin = self.container.stdin
        config.stdinOnce = self.container.stdinOnce
        config.tty = self.container.tty
        config.linux.resources = ContainerResources.make(
            self.container,
            in: self.pod,
            node: self.node,
            enforcesCPULimits: self.enforcesCPULimits
        )
        if let cpus { config.linux.resources.cpusetCpus = "\(cpus)" }
        config.linux.securityContext = SecurityProfiles.container(
            self.container,
            in: self.pod.spec,
            filtersAll: self.filtersAllCalls
        )
        if !config.linux.securityContext.maskedPaths.isEmpty {
            config.linux.securityContext.maskedPaths += self.node.throttlePaths
        }
        if let seccompFile { config.linux.securityContext.seccomp.localhostRef = seccompFile }
        if let users {
            config.linux.securityContext.namespaceOptions.usernsOptions = users
            // With ID-mapped mounts, files have the same owners inside the container as outside.
            config.mounts.updateEach { mount in
                mount.uidMappings = users.uids
                mount.gidMappings = users.gids
            }
        }
        if let target, config.linux.securityContext.namespaceOptions.pid == .container {
            config.linux.securityContext.namespaceOptions.pid = .target
            config.linux.securityContext.namespaceOptions.targetId = target
        }
        return config
    }

    /// A container's log path, relative to the pod's log directory.
    static func logPath(_ name: String, restartCount: Int32) -> String { "\(name)/\(restartCount).log" }

    private var annotations: [String: String] {
        var annotations = [
            KubernetesLabel.hash: ContainerHash.of(self.container),
            KubernetesLabel.restartCount: "\(self.request.restartCount)",
            KubernetesLabel.terminationMessagePath: Self.terminationMessagePath(self.container),
            KubernetesLabel.terminationMessagePolicy: self.container.terminationMessagePolicy.isEmpty
                ? CoreV1.TerminationMessagePolicy.file.rawValue : self.container.terminationMessagePolicy.rawValue,
        ]
        if let grace = self.pod.spec.terminationGracePeriodSeconds {
            annotations[KubernetesLabel.terminationGracePeriod] = "\(grace)"
        }
        return annotations
    }

    static func terminationMessagePath(_ container: CoreV1.Container) -> String {
        container.terminationMessagePath.isEmpty ? "/dev/termination-log" : container.terminationMessagePath
    }
}
