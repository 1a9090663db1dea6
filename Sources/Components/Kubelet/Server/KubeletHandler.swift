internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import Logging
internal import NIOCore
internal import NodeTunnel
internal import Transport
internal import VolumeCopies

/// Answers the requests to the kubelet's server.
struct KubeletHandler: HTTPHandler {
    /// The first segments of the paths that take only GET, since other methods are authorized by other verbs.
    private static let readOnlyPaths: Set<String> = ["containerLogs", "logs", "pods", "runningpods"]

    let context: KubeletContext
    let provider: StatsProvider
    let pods: PodManager
    let streams: RuntimeStreams
    let access: KubeletAccess
    let pages: ComponentPages

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        do {
            try await self.answer(request, response)
        } catch {
            response.reset()
        }
    }

    private func answer(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        if request.head.path.hasPrefix("/images/"), let serve = self.context.configuration.imageServer,
            let node = self.access.node(of: request)
        {
            request.connection?.didAuthenticate()
            return try await serve(request, node, response)
        }
        switch await self.access.decide(request) {
        case .allowed: request.connection?.didAuthenticate()
        case .unauthorized: return try await Self.reply(response, status: 401, text: "Unauthorized")
        case .forbidden(let text): return try await Self.reply(response, status: 403, text: text)
        case .failed(let text): return try await Self.reply(response, status: 500, text: text)
        }
        let target = RequestTarget(request.head.path)
        self.count(request.head.method, target)
        let path = "/" + target.segments.joined(separator: "/")
        if let page = self.pages.page(at: path, accept: request.head.headers.first("accept")) {
            var headers: HTTPHeaders = ["content-type": page.contentType, "content-length": "\(page.text.utf8.count)"]
            for (name, value) in page.fields { headers.set(name, value) }
            return try await response.respond(
                status: page.status,
                headers: headers,
                body: ByteBuffer(string: page.text)
            )
        }
        if request.head.method != "GET", Self.readOnlyPaths.contains(target.segments.first ?? "") {
            let headers: HTTPHeaders = ["allow": "GET", "content-type": "text/plain; charset=utf-8"]
            let body = ByteBuffer(string: "405: Method Not Allowed")
            return try await response.respond(status: 405, headers: headers, body: body)
        }
        switch target.segments.first {
        case "healthz":
            self.context.counters.health.record("ping", type: "healthz", isGood: true)
            try await Self.reply(response, status: 200, text: "ok")
        case "metrics" where target.segments == ["metrics", "ingress"]:
            try await IngressEndpoint(context: self.context).metrics(target, response)
        case "ingressLogs": try await IngressEndpoint(context: self.context).log(target, response)
        case "metrics": try await self.metrics(target, response)
        case "configz" where target.segments.count == 1:
            let settings = ConfigurationEndpoint(configuration: self.context.configuration).json
            try await Self.reply(response, status: 200, bytes: settings.encoded, type: "application/json")
        case "logs":
            try await Self.logs(path: request.head.path, target: target, to: response)
        case "pods":
            let list = CoreV1.PodList { $0.items = self.pods.pods }
            try await Self.reply(response, status: 200, bytes: list.json(), type: "application/json")
        case "runningpods": try await self.runningPods(response)
        case "stats" where target.segments == ["stats", "summary"]:
            let isShort = target.query["only_cpu_and_memory"] == "true"
            let summary = await StatsSummary(
                context: self.context,
                provider: self.provider,
                pods: self.pods,
                isShort: isShort
            ).make()
            try await Self.reply(response, status: 200, bytes: summary.encoded, type: "application/json")
        case "containerLogs" where target.segments.count == 4:
            try await ContainerLogEndpoint(context: self.context, pods: self.pods).respond(target, response)
        case "exec" where (4...5).contains(target.segments.count),
            "attach" where (4...5).contains(target.segments.count),
            "portForward" where (3...4).contains(target.segments.count):
            try await self.streamEndpoint.respond(target, request: request, to: response)
        case "run" where (4...5).contains(target.segments.count) && request.head.method == "POST":
            try await self.streamEndpoint.run(target, response)
        case "csi" where target.segments.count == 2 && request.head.method == "POST":
            let endpoint = VolumeDriverEndpoint(drivers: self.provider.csi?.drivers)
            let answer = try await endpoint.answer(target.segments[1], request)
            try await Self.reply(response, status: 200, bytes: answer.encoded, type: "application/json")
        case CopyRequest.segment? where target.segments.count == 2 && request.head.method == "POST":
            guard let handler = self.context.configuration.volumeCopies else {
                return try await Self.reply(response, status: 404, text: "404 page not found\n")
            }
            try await handler(request, target.segments[1], response)
        case NodeMaintenance.segment? where self.access.isMaintenance(request):
            let name = target.segments.dropFirst().first ?? ""
            guard let handler = self.context.configuration.maintenance[name] else { fallthrough }
            try await handler(request, target.segments.dropFirst(2).joined(separator: "/"), response)
        default: try await Self.reply(response, status: 404, text: "404 page not found\n")
        }
    }

    private func metrics(_ target: RequestTarget, _ response: HTTPResponseWriter) async throws {
        let metrics = KubeletMetrics(context: self.context, provider: self.provider, pods: self.pods)
        guard let text = await metrics.text(target.segments.dropFirst()) else {
            return try await Self.reply(response, status: 404, text: "404 page not found\n")
        }
        try await Self.reply(
            response,
            status: 200,
            bytes: Array(text.utf8),
            type: MetricsWriter.contentType
        )
    }

    /// Lists the pods that run according to the runtime, with only their names and those of their containers.
    private func runningPods(_ response: HTTPResponseWriter) async throws {
        let sandboxes: [CRI.PodSandbox]
        let containers: [CRI.Container]
        do throws(CRIError) {
            sandboxes = try await self.context.cri.listPodSandboxes().filter { $0.state == .sandboxReady }
            containers = try await self.context.cri.listContainers().filter { $0.state == .containerRunning }
        } catch {
            return try await Self.reply(response, status: 500, text: "\(error)")
        }
        var list = CoreV1.PodList()
        list.items = sandboxes.map { sandbox in
            var pod = CoreV1.Pod()
            pod.metadata.namespace = sandbox.metadata.namespace
            pod.metadata.name = sandbox.metadata.name
            pod.metadata.uid = sandbox.metadata.uid
            pod.spec.containers = containers.filter { $0.podSandboxId == sandbox.id }.map { container in
                CoreV1.Container {
                    $0.name = container.metadata.name
                    $0.image = container.image.image
                }
            }
            return pod
        }
        try await Self.reply(response, status: 200, bytes: list.json(), type: "application/json")
    }

    /// The host's logs.
    private static func logs(path: String, target: RequestTarget, to response: HTTPResponseWriter) async throws {
        let below = target.segments.dropFirst().joined(separator: "/")
        let isDirectory = path.prefix { $0 != "?" }.hasSuffix("/") && !below.isEmpty
        try await FileServer(directory: "/var/log").answer(isDirectory ? below + "/" : below, response)
    }

    private func count(_ method: String, _ target: RequestTarget) {
        // Only known paths become labels, or a client could create any number of series.
        let first = target.segments.first ?? ""
        let known: Set<String> = [
            "attach", "configz", "containerLogs", "csi", "exec", "flagz", "healthz", "logs", "metrics", "pods",
            "portForward", "run", "runningpods", "stats", "statusz",
        ]
        let path = known.contains(first) ? first : "other"
        let isLong = ["attach", "exec", "portForward", "run"].contains(path) || target.query["follow"] == "true"
        let method = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"].contains(method) ? method : "OTHER"
        self.context.counters.requests.add(to: [isLong.description, method, path, "readwrite"])
    }

    private var streamEndpoint: StreamEndpoint {
        StreamEndpoint(context: self.context, pods: self.pods, streams: self.streams)
    }

    static func reply(_ response: HTTPResponseWriter, status: Int, text: String) async throws {
        try await Self.reply(response, status: status, bytes: Array(text.utf8), type: "text/plain; charset=utf-8")
    }

    private static func reply(
        _ response: HTTPResponseWriter,
        status: Int,
        bytes: [UInt8],
        type: String
    ) async throws {
        try await response.respond(
            status: status,
            headers: ["content-type": type, "content-length": "\(bytes.count)"],
            body: ByteBuffer(bytes: bytes)
        )
    }
}
