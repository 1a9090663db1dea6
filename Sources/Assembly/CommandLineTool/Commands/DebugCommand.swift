internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Wire

/// `mctl debug (POD | TYPE/NAME) [-- COMMAND …]`: a container added to a pod, a copy of it, or a pod that looks at its
/// node.
struct DebugCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "debug",
        abstract: "Start a container with your tools in a pod, in a copy of it, or on a node."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var options: DebugOptions
    @Argument(help: "POD or TYPE/NAME") var target: String?
    @Argument(parsing: .postTerminator, help: "The command and its arguments.") var command: [String] = []

    func run(_ session: Session) async throws {
        guard let profile = DebugProfile(rawValue: self.options.profile) else {
            throw CommandError("unknown profile: \(self.options.profile)")
        }
        let custom = try self.customContainer
        try self.options.check(command: self.command, hasTargets: self.target != nil, session.terminal)
        let target = try await PodTarget(self.target ?? "", session)
        let pods = DebugPods(
            options: self.options,
            profile: profile,
            command: self.command,
            custom: custom,
            terminal: session.terminal
        )
        guard let (pod, container) = try await self.make(pods, target: target, in: session), self.options.attaches
        else { return }
        try await DebugAttachment(stdin: self.options.stdin, tty: self.options.tty, quiet: self.options.quiet).run(
            pod,
            container: container,
            session
        )
    }

    /// Sets up the debugging, and returns the pod and the name of its debug container; nil if there is no such
    /// container.
    private func make(
        _ pods: DebugPods,
        target: PodTarget,
        in session: Session
    ) async throws -> (CoreV1.Pod, String)? {
        switch target.object.schema {
        case CoreV1.Node.schema:
            let pod = try pods.pod(on: target.object.objectMeta.name, namespace: session.namespace)
            let made = try await session.client.create(pod)
            return (made, made.spec.containers.first?.name ?? "")
        case CoreV1.Pod.schema:
            let pod = CoreV1.Pod(underlying: target.object)
            guard self.options.copyTo.isEmpty else {
                let (copy, container) = try pods.copy(of: pod)
                self.warn(copy, container: copy.spec.containers.first { $0.name == container }, in: session)
                let made = try await session.client.create(copy)
                if self.options.replace {
                    try await session.client.delete(
                        GroupVersionResource(group: "", version: "v1", resource: "pods"),
                        namespace: pod.metadata.namespace,
                        name: pod.metadata.name,
                        DeleteOptions(gracePeriodSeconds: 0)
                    )
                }
                return container.map { (made, $0) }
            }
            let container = try pods.ephemeralContainer(for: pod)
            self.warn(pod, container: container.container, in: session)
            let element = try JSONParser.parse(container.json())
            let name = container.ephemeralContainerCommon.name
            let names = pod.spec.ephemeralContainers.map(\.ephemeralContainerCommon.name) + [name]
            // The new one goes last.
            let order = names.map { name -> JSONValue in ["name": .string(name)] }
            let patch: JSONValue = [
                "spec": [
                    "$setElementOrder/ephemeralContainers": .array(order), "ephemeralContainers": .array([element]),
                ]
            ]
            let changed: CoreV1.Pod = try await session.client.patch(
                namespace: pod.metadata.namespace,
                name: pod.metadata.name,
                patchType: .strategicMerge,
                bytes: Array(patch.text.utf8),
                subresource: "ephemeralcontainers"
            )
            return (changed, name)
        default:
            let resource = target.resource
            let group = "\(resource.group)/\(resource.version)"
            throw CommandError("\"\(group), Kind=\(resource.kind)\" not supported by debug")
        }
    }

    /// Warns if the debug container is given capabilities that the pod's non-root user cannot use.
    private func warn(_ pod: CoreV1.Pod, container: CoreV1.Container?, in session: Session) {
        guard let user = pod.spec.securityContext?.runAsUser, user != 0, let context = container?.securityContext,
            context.runAsUser != 0, context.privileged == true || context.capabilities?.add.isEmpty == false
        else { return }
        session.terminal.writeError(
            "Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug "
                + "profile may not work. Please consider using \"--custom\" with a custom profile that specifies "
                + "\"securityContext.runAsUser: 0\".\n"
        )
    }

    private var customContainer: JSONValue? {
        get throws {
            let path = self.options.custom
            guard !path.isEmpty else { return nil }
            guard let bytes = try? Files.read(path) else {
                throw CommandError(
                    "must pass a container spec json file for custom profile: open \(path): no such file or directory"
                )
            }
            guard let document = try? YAMLReader.documents(bytes).first, case .object(let fields) = document
            else { throw CommandError("\(path) does not contain a valid container spec") }
            for field in ["name", "command", "image", "lifecycle", "volumeDevices"] where fields[field] != nil {
                throw CommandError(
                    "name, command, image, lifecycle and volume devices are not modifiable via custom profile"
                )
            }
            return document
        }
    }
}
