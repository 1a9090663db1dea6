internal import Core
internal import KubernetesAPI
internal import Transport

/// Serves exec, attach and port-forward: checks the request, and relays the connection to the kubelet byte by byte.
struct PodStreamEndpoint: Sendable {
    /// Strips credentials and impersonation headers, which are for this server alone.
    static func removeCredentials(from headers: inout HTTPHeaders) {
        headers.removeAll { $0 == "authorization" || $0.hasPrefix("impersonate-") }
        WebSocketToken.remove(from: &headers)
    }

    /// Turns a redirect into a failure, because a client would repeat its request elsewhere with its credentials.
    static func refuseRedirect(_ head: inout HTTPResponseHead) {
        guard (300...399).contains(head.status), head.headers.first("location") != nil else { return }
        head.status = 502
        head.headers.remove("location")
    }

    let stored: StoredObjects
    let admission: AdmissionChain
    let kubelets: KubeletConnections

    func respond(_ call: ResourceCall) async throws -> ServerResponse {
        let options = try await ConnectionOptions.admitted(call, by: self.admission)
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: call.namespace, name: call.name) else {
            throw StatusError.notFound(call.groupResource, call.name)
        }
        let path = try Self.path(options, pod)
        guard !pod.spec.nodeName.isEmpty else {
            throw StatusError.badRequest("pod \(pod.metadata.name) does not have a host assigned")
        }
        guard let node = try await self.stored.find(CoreV1.Node.self, name: pod.spec.nodeName) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "nodes"), pod.spec.nodeName)
        }
        let client = try await self.kubelets.client(of: node, upgrades: true)
        return ServerResponse(
            status: 101,
            body: .forwarded { request, response in
                guard UpgradeProxy.upgrade(request.head.headers) != nil else {
                    throw StatusError.badRequest("Upgrade request required")
                }
                do {
                    return try await UpgradeProxy.forward(
                        request,
                        response,
                        to: client,
                        method: request.head.method,
                        path: path,
                        prepare: Self.removeCredentials,
                        edit: { Self.refuseRedirect(&$0) }
                    )
                } catch let error as TransportError {
                    throw StatusError.internalError("error dialing backend: \(error)")
                }
            }
        )
    }

    /// The kubelet's path for what is asked.
    private static func path(_ options: Message, _ pod: CoreV1.Pod) throws -> String {
        let place = "\(pod.metadata.namespace)/\(pod.metadata.name)"
        if let forward = options.as(CoreV1.PodPortForwardOptions.self) {
            return "/portForward/\(place)" + Self.query(forward.ports.map { ("port", "\($0)") })
        }
        let attach = options.as(CoreV1.PodAttachOptions.self)
        let exec = options.as(CoreV1.PodExecOptions.self)
        let asked = attach?.container ?? exec?.container ?? ""
        let container = try RequestedContainer.choose(of: pod, asked.isEmpty ? nil : asked)
        let flags = [
            ("input", attach?.stdin ?? exec?.stdin), ("output", attach?.stdout ?? exec?.stdout),
            ("error", attach?.stderr ?? exec?.stderr), ("tty", attach?.tty ?? exec?.tty),
        ]
        let command = exec?.command ?? []
        let items =
            flags.filter { $0.1 == true }.map { ($0.0, "1") }
            + command.map { ("command", PercentEncoding.encode($0)) }
        return "/\(exec == nil ? "attach" : "exec")/\(place)/\(container)" + Self.query(items)
    }

    private static func query(_ items: [(name: String, value: String)]) -> String {
        items.isEmpty ? "" : "?" + items.map { "\($0.name)=\($0.value)" }.joined(separator: "&")
    }
}
