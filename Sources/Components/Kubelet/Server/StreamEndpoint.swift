internal import Core
internal import KubernetesAPI
internal import RPC
internal import Transport

/// Serves exec, attach and port-forward: asks the runtime for a streaming URL and proxies the connection there.
///
/// The paths are `/exec/{namespace}/{pod}/{container}` and `/exec/{namespace}/{pod}/{uid}/{container}`, the same for
/// `attach` and `run`, and `/portForward/{namespace}/{pod}` with or without a uid.
struct StreamEndpoint {
    let context: KubeletContext
    let pods: PodManager
    let streams: RuntimeStreams

    func respond(_ target: RequestTarget, request: HTTPServerRequest, to response: HTTPResponseWriter) async throws {
        let parts = target.segments
        guard let pod = self.pod(target) else {
            return try await KubeletHandler.reply(response, status: 404, text: "pod does not exist\n")
        }
        do {
            let url: String
            if parts[0] == "portForward" {
                url = try await self.portForward(pod, target)
            } else {
                guard let options = RemoteCommandOptions(target) else {
                    let text = "you must specify at least 1 of stdin, stdout, stderr\n"
                    return try await KubeletHandler.reply(response, status: 400, text: text)
                }
                url = try await self.remoteCommand(parts[0], pod: pod, name: parts[parts.count - 1], options: options)
            }
            try await self.streams.forward(url, request: request, response: response)
        } catch let error as CRIError {
            try await KubeletHandler.reply(response, status: Self.status(error.code ?? .internal), text: "\(error)\n")
        } catch let error as OperationError {
            try await KubeletHandler.reply(response, status: 500, text: "\(error)\n")
        } catch let error as TransportError {
            guard !response.isOver else { return }
            try await KubeletHandler.reply(response, status: 500, text: "\(error)\n")
        }
    }

    /// Runs a command to completion and responds with its output.
    func run(_ target: RequestTarget, _ response: HTTPResponseWriter) async throws {
        guard let pod = self.pod(target) else {
            return try await KubeletHandler.reply(response, status: 404, text: "pod does not exist\n")
        }
        let command = (target.query["cmd"] ?? "").split(separator: " ").map(String.init)
        do {
            let container = try await self.container(target.segments[target.segments.count - 1], of: pod)
            let result = try await self.context.cri.execSync(container, command, timeout: .zero)
            var text = String(decoding: result.stdout + result.stderr, as: UTF8.self)
            if result.exitCode != 0 {
                text += "command '\(command.joined(separator: " "))' exited with \(result.exitCode): \n"
                return try await KubeletHandler.reply(response, status: 500, text: text)
            }
            try await KubeletHandler.reply(response, status: 200, text: text)
        } catch let error as CRIError {
            try await KubeletHandler.reply(response, status: Self.status(error.code ?? .internal), text: "\(error)\n")
        } catch let error as OperationError {
            try await KubeletHandler.reply(response, status: 500, text: "\(error)\n")
        }
    }

    private static func status(_ code: GRPCCode) -> Int {
        switch code {
        case .notFound: 404
        case .resourceExhausted: 429
        default: 500
        }
    }

    /// The pod that a path names, by its uid too if that is given.
    private func pod(_ target: RequestTarget) -> CoreV1.Pod? {
        let parts = target.segments
        guard parts.count >= 3, let pod = self.pods.pod(namespace: parts[1], name: parts[2]) else { return nil }
        let hasUID = parts[0] == "portForward" ? parts.count > 3 : parts.count > 4
        return !hasUID || pod.metadata.uid == parts[3] ? pod : nil
    }

    private func remoteCommand(
        _ kind: String,
        pod: CoreV1.Pod,
        name: String,
        options: RemoteCommandOptions
    ) async throws -> String {
        let id = try await self.container(name, of: pod)
        guard kind == "attach" else {
            return try await self.context.cri.exec(
                CRI.ExecRequest {
                    $0.containerId = id
                    $0.cmd = options.command
                    $0.tty = options.terminal
                    $0.stdin = options.input
                    $0.stdout = options.output
                    $0.stderr = options.error
                }
            )
        }
        // The container's spec decides whether there is a TTY, whatever the request asks for.
        let terminal = pod.spec.allContainers.first { $0.name == name }?.tty ?? options.terminal
        return try await self.context.cri.attach(
            CRI.AttachRequest {
                $0.containerId = id
                $0.tty = terminal
                $0.stdin = options.input
                $0.stdout = options.output
                $0.stderr = options.error && !terminal
            }
        )
    }

    private func portForward(_ pod: CoreV1.Pod, _ target: RequestTarget) async throws -> String {
        let labels = [KubernetesLabel.podUID: pod.metadata.uid]
        let sandboxes = try await self.context.cri.listPodSandboxes(labels: labels)
        guard let sandbox = sandboxes.filter({ $0.state == .sandboxReady }).max(by: { $0.createdAt < $1.createdAt })
        else { throw OperationError("pod not found (\"\(pod.metadata.name)_\(pod.metadata.namespace)\")") }
        let ports = target.all("port").flatMap { $0.split(separator: ",") }.compactMap { Int32($0) }
        return try await self.context.cri.portForward(
            CRI.PortForwardRequest {
                $0.podSandboxId = sandbox.id
                $0.port = ports
            }
        )
    }

    /// The runtime's id of the container that runs under a name.
    private func container(_ name: String, of pod: CoreV1.Pod) async throws -> String {
        let labels = [KubernetesLabel.podUID: pod.metadata.uid, KubernetesLabel.containerName: name]
        let containers = try await self.context.cri.listContainers(labels: labels).filter {
            $0.state == .containerRunning
        }
        guard let newest = containers.max(by: { $0.createdAt < $1.createdAt }) else {
            throw OperationError("container not found (\"\(name)\")")
        }
        return newest.id
    }
}

extension StreamEndpoint {
    /// The stream options of an exec or attach request, parsed from its query.
    private struct RemoteCommandOptions: Hashable, Sendable {
        var command: [String]
        var input: Bool
        var output: Bool
        var error: Bool
        var terminal: Bool

        /// Returns nil if the request asks for no stream. With a TTY there is no separate stderr.
        init?(_ target: RequestTarget) {
            self.command = target.all("command")
            self.input = target.query["input"] == "1"
            self.output = target.query["output"] == "1"
            self.terminal = target.query["tty"] == "1"
            self.error = target.query["error"] == "1" && !self.terminal
            guard self.input || self.output || self.error else { return nil }
        }
    }
}
