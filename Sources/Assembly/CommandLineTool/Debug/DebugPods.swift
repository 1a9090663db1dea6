internal import APIRules
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// Builds the containers and pods with which a pod or a node is debugged.
struct DebugPods {
    var options: DebugOptions
    var profile: DebugProfile
    var command: [String]
    /// The partial container spec from `--custom`.
    var custom: JSONValue?
    var terminal: any OutputStreams

    private func suffix() -> String {
        var generator = SystemRandomNumberGenerator()
        return GeneratedName.suffix(using: &generator)
    }

    /// Returns the new container's name. If none was given, it generates one and prints it.
    private func name(besides pod: CoreV1.Pod) -> String {
        guard self.options.container.isEmpty else { return self.options.container }
        let taken = Set(pod.spec.allContainers.map(\.name))
        var name = ""
        repeat { name = "debugger-\(self.suffix())" } while taken.contains(name)
        if !self.options.quiet { self.terminal.write("Defaulting debug container name to \(name).\n") }
        return name
    }

    private func container(_ name: String) throws -> CoreV1.Container {
        let environment = try self.options.environment
        return CoreV1.Container {
            $0.name = name
            $0.env = environment
            $0.image = self.options.image
            $0.imagePullPolicy = .init(rawValue: self.options.imagePullPolicy)
            $0.stdin = self.options.stdin
            $0.tty = self.options.tty
            $0.terminationMessagePolicy = .file
            if self.options.argumentsOnly { $0.args = self.command } else { $0.command = self.command }
        }
    }

    private func customized(_ container: CoreV1.Container) throws -> CoreV1.Container {
        guard let custom = self.custom else { return container }
        let plain = try JSONParser.parse(container.json())
        let merged = try Patch.strategic(custom, into: plain, schema: CoreV1.Container.schema)
        var decoder = MessageJSONDecoder()
        var result = CoreV1.Container(underlying: try decoder.decode(merged, as: CoreV1.Container.schema))
        result.name = container.name
        return result
    }

    /// A container to be added to a running pod.
    func ephemeralContainer(for pod: CoreV1.Pod) throws -> CoreV1.EphemeralContainer {
        var container = try self.container(self.name(besides: pod))
        self.profile.apply(to: &container, isOnNode: false)
        container = try self.customized(container)
        var message = Message(CoreV1.EphemeralContainerCommon.schema)
        for field in container.underlying.setFields { message[Int(field.number)] = field.value }
        return CoreV1.EphemeralContainer {
            $0.ephemeralContainerCommon = CoreV1.EphemeralContainerCommon(underlying: message)
            $0.targetContainerName = self.options.target
        }
    }

    /// A pod that sees its node from inside.
    func pod(on node: String, namespace: String) throws -> CoreV1.Pod {
        let containerName = self.options.container.isEmpty ? "debugger" : self.options.container
        let name = "node-debugger-\(node)-\(self.suffix())"
        if !self.options.quiet {
            self.terminal.write("Creating debugging pod \(name) with container \(containerName) on node \(node).\n")
        }
        var container = try self.container(containerName)
        self.profile.apply(to: &container, isOnNode: true)
        let whole = try self.customized(container)
        var pod = CoreV1.Pod {
            $0.metadata.name = name
            $0.metadata.namespace = namespace
            $0.metadata.labels = ["app.kubernetes.io/managed-by": "kubectl-debug"]
            $0.spec.containers = [whole]
            $0.spec.nodeName = node
            $0.spec.restartPolicy = .never
            $0.spec.tolerations = [CoreV1.Toleration { $0.`operator` = .exists }]
        }
        self.profile.apply(toNodePod: &pod)
        return pod
    }

    /// Returns a copy of a pod and the name of its debug container, which is nil if only images were changed.
    func copy(of original: CoreV1.Pod) throws -> (pod: CoreV1.Pod, container: String?) {
        var pod = CoreV1.Pod {
            $0.metadata.name = self.options.copyTo
            $0.metadata.namespace = original.metadata.namespace
            $0.metadata.annotations = original.metadata.annotations
            $0.metadata.labels = original.metadata.labels
            $0.spec = original.spec
        }
        pod.spec.ephemeralContainers = []
        if let shares = self.options.shareProcesses { pod.spec.shareProcessNamespace = shares }
        if !self.options.sameNode { pod.spec.nodeName = "" }
        let images = Dictionary(try self.options.images.map { ($0.name, $0.value) }) { _, last in last }
        pod.spec.containers = pod.spec.containers.map { container in
            var container = container
            if let image = images[container.name] ?? images["*"], !image.isEmpty { container.image = image }
            return container
        }
        var name = self.options.container
        if !pod.spec.containers.contains(where: { $0.name == name }) {
            guard !self.options.image.isEmpty else {
                if !images.isEmpty { return (pod, nil) }
                throw CommandError("you must specify image when creating new container")
            }
            if name.isEmpty { name = self.name(besides: pod) }
            pod.spec.containers.append(
                CoreV1.Container {
                    $0.name = name
                    $0.terminationMessagePolicy = .file
                }
            )
        }
        pod.spec.containers = try pod.spec.containers.map { $0.name == name ? try self.changed($0) : $0 }
        self.strip(&pod)
        return (pod, name)
    }

    private func changed(_ container: CoreV1.Container) throws -> CoreV1.Container {
        var container = container
        if !self.command.isEmpty {
            if self.options.argumentsOnly {
                container.args = self.command
            } else {
                container.command = self.command
                container.args = []
            }
        }
        let environment = try self.options.environment
        if !environment.isEmpty { container.env = environment }
        if !self.options.image.isEmpty { container.image = self.options.image }
        if !self.options.imagePullPolicy.isEmpty {
            container.imagePullPolicy = .init(rawValue: self.options.imagePullPolicy)
        }
        container.stdin = self.options.stdin
        container.tty = self.options.tty
        self.profile.apply(to: &container, isOnNode: false)
        return try self.customized(container)
    }

    /// Removes from a copy whatever would draw traffic to it or restart it, except what the flags keep.
    private func strip(_ pod: inout CoreV1.Pod) {
        if self.profile == .legacy || !self.options.keepLabels { pod.metadata.labels = [:] }
        guard self.profile != .legacy else { return }
        if !self.options.keepAnnotations { pod.metadata.annotations = [:] }
        if !self.options.keepInitContainers { pod.spec.initContainers = [] }
        pod.spec.containers = pod.spec.containers.map { container in
            var container = container
            if !self.options.keepLiveness { container.livenessProbe = nil }
            if !self.options.keepReadiness { container.readinessProbe = nil }
            if !self.options.keepStartup { container.startupProbe = nil }
            return container
        }
        if pod.spec.shareProcessNamespace == nil { pod.spec.shareProcessNamespace = true }
    }
}
