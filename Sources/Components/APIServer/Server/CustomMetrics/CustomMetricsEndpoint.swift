internal import Core
internal import Documents
internal import KubernetesAPI

/// The custom metrics API (`custom.metrics.k8s.io`) over the Prometheus endpoints of pods, and over the ingress.
///
/// It has no APIService and is not among the discovered groups, so that the manifests and charts of other adapters
/// install as on any cluster; once one of them is registered, this one answers no more.
struct CustomMetricsEndpoint: Sendable {
    private static let group = "custom.metrics.k8s.io"
    private static let apiVersion = "\(Self.group)/v1beta1"
    private static let kind = "MetricValueList"
    /// The kinds whose requests the ingress counts, by their resources.
    private static let routeKinds = [
        "ingresses.networking.k8s.io": "Ingress", "httproutes.gateway.networking.k8s.io": "HTTPRoute",
        "grpcroutes.gateway.networking.k8s.io": "GRPCRoute", "tlsroutes.gateway.networking.k8s.io": "TLSRoute",
        "tcproutes.gateway.networking.k8s.io": "TCPRoute",
    ]

    let stored: StoredObjects
    /// The APIServices; nil if they are not served.
    let services: APIServices?
    let scraper: PodScraper

    /// Nil for requests that are not this API's.
    func respond(_ request: ServerRequest) async throws -> ServerResponse? {
        let info = request.info
        let isDiscovery = info.path == "/apis/\(Self.apiVersion)"
        guard isDiscovery || (info.group == Self.group && info.version == "v1beta1"),
            !(self.services?.remote ?? []).contains(where: { $0.service.spec.group == Self.group })
        else { return nil }
        guard request.method == "GET", info.verb != "watch" else { throw StatusError.methodNotAllowed }
        if isDiscovery { return ServerResponse(contentType: "application/json", bytes: Self.resources.encoded) }
        guard !info.namespace.isEmpty, !info.subresource.isEmpty, info.remainder.isEmpty else {
            throw StatusError.unknownPath
        }
        // Kubernetes' documentation scales on an Ingress's `requests-per-second`.
        let ingressName = "martlet_ingress_" + info.subresource.replacing("-", with: "_")
        let query = PodScraper.Query(
            name: Self.routeKinds[info.resource] == nil ? info.subresource : ingressName,
            selector: try Self.selector("metricLabelSelector", request)
        )
        let findings = try await self.scraper.measure(query, of: self.sources(of: request))
        guard !findings.measurements.isEmpty else {
            let object = info.name == "*" ? info.resource : "\(info.resource) \(info.name)"
            let reasons = findings.absences.isEmpty ? "" : " (\(findings.absences.joined(separator: "; ")))"
            throw StatusError(
                .notFound,
                "the server could not find the metric \(info.subresource) for \(object)\(reasons)"
            )
        }
        let items = self.items(findings.measurements, info)
        let list: JSONValue = [
            "kind": .string(Self.kind), "apiVersion": .string(Self.apiVersion), "metadata": [:], "items": .array(items),
        ]
        return ServerResponse(contentType: "application/json", bytes: list.encoded)
    }

    /// Metrics are not listed: that would take a scrape of every pod.
    private static var resources: JSONValue {
        let resources = (["pods", "services"] + Self.routeKinds.keys.sorted()).map { name -> JSONValue in
            [
                "name": .string(name + "/*"), "singularName": "", "namespaced": true, "kind": .string(Self.kind),
                "verbs": ["get"],
            ]
        }
        return [
            "kind": "APIResourceList", "apiVersion": "v1", "groupVersion": .string(Self.apiVersion),
            "resources": .array(resources),
        ]
    }

    private func sources(of request: ServerRequest) async throws -> [PodScraper.Source] {
        let info = request.info
        guard let kind = Self.routeKinds[info.resource] else {
            return try await self.pods(of: request).map { .pod($0) }
        }
        let ready = try await self.stored.list(CoreV1.Node.self).filter { node in
            node.status.isReady
        }
        return ready.map { .ingress($0, origin: "\(kind):\(info.namespace):\(info.name):") }
    }

    /// Returns the pods that a request is about. A Service's pods are found by its selector, because its Endpoints may
    /// name any address.
    private func pods(of request: ServerRequest) async throws -> [CoreV1.Pod] {
        let info = request.info
        let isWanted: (CoreV1.Pod) -> Bool
        switch info.resource {
        case "pods":
            let selector = try Self.selector("labelSelector", request)
            isWanted = { info.name == "*" ? selector.matches($0.metadata.labels) : $0.metadata.name == info.name }
        case "services":
            let service = try await self.stored.find(CoreV1.Service.self, namespace: info.namespace, name: info.name)
            guard let selector = try? LabelSelector(matchLabels: service?.spec.selector ?? [:]), !selector.isEverything
            else { return [] }
            isWanted = { selector.matches($0.metadata.labels) }
        default: return []
        }
        return try await self.stored.list(CoreV1.Pod.self, namespace: info.namespace).filter(isWanted)
    }

    /// One item for each pod, or one with their sum for another object.
    private func items(_ measurements: [String: PodScraper.Measurement], _ info: RequestInfo) -> [JSONValue] {
        guard info.resource != "pods" else {
            return measurements.sorted { $0.key < $1.key }.map { self.item($0.value, of: ("Pod", $0.key), info) }
        }
        let sum = PodScraper.Measurement(
            value: measurements.values.map(\.value).reduce(0, +),
            window: measurements.values.compactMap(\.window).max()
        )
        return [self.item(sum, of: (Self.routeKinds[info.resource] ?? "Service", info.name), info)]
    }

    private func item(
        _ measurement: PodScraper.Measurement,
        of object: (kind: String, name: String),
        _ info: RequestInfo
    ) -> JSONValue {
        let thousandths = Int64(exactly: (measurement.value * 1000).rounded()) ?? (measurement.value < 0 ? -.max : .max)
        var item: JSONObject = [
            "describedObject": [
                "kind": .string(object.kind), "namespace": .string(info.namespace), "name": .string(object.name),
                "apiVersion": .string(info.resource.drop { $0 != "." }.dropFirst() + "/v1"),
            ],
            "metricName": .string(info.subresource),
            "timestamp": .string(TimeText.encode(seconds: self.stored.clock.now().secondsSinceEpoch)),
            "value": .string(Quantity(milli: thousandths).description),
        ]
        if let window = measurement.window { item["window"] = .integer(window.components.seconds) }
        return .object(item)
    }

    private static func selector(_ parameter: String, _ request: ServerRequest) throws -> LabelSelector {
        do {
            return try LabelSelector(request.query[parameter] ?? "")
        } catch {
            throw StatusError.badRequest("invalid \(parameter): \(error)")
        }
    }
}
