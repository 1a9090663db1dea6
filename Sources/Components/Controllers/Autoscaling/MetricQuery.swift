internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// One of an autoscaler's metrics: the request to the metrics API that has it, and what its answer recommends. Pure.
struct MetricQuery: Sendable {
    private typealias Failure = ReplicaCalculator.Failure

    /// A metric's recommendation.
    struct Proposal: Sendable {
        var replicas: Int
        /// The metric's name in messages.
        var name: String
        var status: AutoscalingV2.MetricStatus
    }

    let metric: AutoscalingV2.MetricSpec
    let namespace: String
    /// The selector of the target's pods.
    let selector: String
    /// The resource of the object that an Object metric describes; nil if there is no such kind.
    let described: GroupVersionResource?

    /// The reason used in events and conditions when the metric fails.
    var failureReason: String { "FailedGet\(self.metric.type)Metric" }

    /// The text that precedes the cause in the summary of failures.
    var failureContext: String {
        if let name = self.metric.external?.metric.name {
            return "failed to get \(name) external metric value: failed to get external metric \(name)"
        }
        let resource = self.metric.resource.map { "\($0.name) resource" }
        let container = self.metric.containerResource.map { "\($0.container) container" }
        return "failed to get \(resource ?? container ?? self.metric.type.rawValue.lowercased()) metric value"
    }

    var request: APIRequest {
        func request(_ group: String, resource: String) -> APIRequest {
            let resource = GroupVersionResource(group: group, version: "v1beta1", resource: resource)
            return APIRequest(.list, resource, namespace: self.namespace)
        }
        if let source = self.metric.external {
            var external = request("external.metrics.k8s.io", resource: PercentEncoding.encode(source.metric.name))
            external.query = Self.query("labelSelector", source.metric)
            return external
        }
        guard let identifier = self.metric.pods?.metric ?? self.metric.object?.metric else {
            var resources = request("metrics.k8s.io", resource: "pods")
            resources.query = [("labelSelector", self.selector)]
            return resources
        }
        // Adapters must serve v1beta1, and need not serve any other version.
        var custom = request("custom.metrics.k8s.io", resource: self.described.map { "\($0.groupResource)" } ?? "pods")
        custom.name = self.metric.object?.describedObject.name ?? "*"
        custom.subresource = PercentEncoding.encode(identifier.name)
        if self.described == CoreV1.Namespace.resource {
            custom = request("custom.metrics.k8s.io", resource: "metrics")
            custom.name = identifier.name
        }
        if self.metric.pods != nil { custom.query = [("labelSelector", self.selector)] }
        custom.query += Self.query("metricLabelSelector", identifier)
        return custom
    }

    private static func query(_ name: String, _ metric: AutoscalingV2.MetricIdentifier) -> [(String, String)] {
        guard let selector = metric.selector.flatMap({ try? LabelSelector($0) }), !selector.isEverything else {
            return []
        }
        return [(name, selector.description)]
    }

    /// - Parameter running: the target's `status.replicas`.
    /// - Throws: in the words of Kubernetes' controller.
    func proposal(from answer: Inquiry.Answer, by calculator: ReplicaCalculator, running: Int) throws -> Proposal {
        var status = AutoscalingV2.MetricStatus { $0.type = self.metric.type }
        if let source = self.metric.resource {
            let found = try self.resource(source.name.rawValue, target: source.target, from: answer, by: calculator)
            status.resource = .init {
                $0.name = source.name
                $0.current = found.current
            }
            return Proposal(replicas: found.replicas, name: "\(source.name) resource\(found.suffix)", status: status)
        }
        if let source = self.metric.containerResource {
            let found = try self.resource(source.name.rawValue, target: source.target, from: answer, by: calculator)
            status.containerResource = .init {
                $0.name = source.name
                $0.container = source.container
                $0.current = found.current
            }
            let name = "\(source.name) container resource\(found.suffix)"
            return Proposal(replicas: found.replicas, name: name, status: status)
        }
        if let source = self.metric.pods {
            let items = try Self.wrapping("unable to get metric \(source.metric.name)") {
                try self.items(answer, of: "custom")
            }
            var samples: [String: ReplicaCalculator.Sample] = [:]
            for item in items {
                samples[item["describedObject"]?["name"]?.string ?? ""] = Self.amount(item["value"]).map {
                    .init(value: $0)
                }
            }
            let found = try calculator.replicas(for: samples, target: source.target.amount)
            status.pods = .init {
                $0.metric = source.metric
                $0.current.averageValue = Self.quantity(found.average)
            }
            return Proposal(replicas: found.replicas, name: "pods metric \(source.metric.name)", status: status)
        }
        return try self.proposal(ofWhole: answer, by: calculator, running: running)
    }

    /// Computes the proposal of an Object or External metric.
    private func proposal(ofWhole answer: Inquiry.Answer, by calculator: ReplicaCalculator, running: Int) throws
        -> Proposal
    {
        let object = self.metric.object
        let external = self.metric.external
        guard let metric = object?.metric ?? external?.metric, let target = object?.target ?? external?.target else {
            throw Failure("unknown metric source type \"\(self.metric.type)\"")
        }
        if let kind = object?.describedObject.kind, self.described == nil {
            throw Failure("no matches for kind \"\(kind)\"")
        }
        let items = try self.items(answer, ofWhole: metric)
        let total = items.compactMap { Self.amount($0["value"]) }.reduce(0, +)
        var current = AutoscalingV2.MetricValueStatus()
        let replicas: Int
        if target.averageValue == nil {
            current.value = Self.quantity(total)
            replicas = try calculator.replicas(for: total, target: target.amount)
        } else {
            current.averageValue = Self.quantity((total / Double(max(1, running))).rounded(.up))
            replicas = calculator.replicas(for: total, targetPerPod: target.amount, running: running)
        }
        var status = AutoscalingV2.MetricStatus { $0.type = self.metric.type }
        guard let described = object?.describedObject else {
            status.external = .init {
                $0.metric = metric
                $0.current = current
            }
            return Proposal(replicas: replicas, name: "external metric \(metric.name)", status: status)
        }
        status.object = .init {
            $0.metric = metric
            $0.current = current
            $0.describedObject = described
        }
        return Proposal(replicas: replicas, name: "\(described.kind) metric \(metric.name)", status: status)
    }

    private func resource(
        _ name: String,
        target: AutoscalingV2.MetricTarget,
        from answer: Inquiry.Answer,
        by calculator: ReplicaCalculator
    ) throws -> (replicas: Int, current: AutoscalingV2.MetricValueStatus, suffix: String) {
        let container = self.metric.containerResource?.container
        let percent = target.averageValue == nil ? target.averageUtilization : nil
        let found = try Self.wrapping("failed to get \(name) \(percent == nil ? "usage" : "utilization")") {
            let items = try Self.wrapping("unable to get metrics for resource \(name)") {
                try self.items(answer, of: "resource")
            }
            return try calculator.replicas(
                for: Self.samples(items, of: name, container: container),
                target: percent.map(Double.init) ?? target.amount,
                requests: percent == nil ? nil : calculator.requests(of: name, container: container)
            )
        }
        let current = AutoscalingV2.MetricValueStatus {
            $0.averageValue = Self.quantity(found.average, format: name == "memory" ? .binarySI : .decimalSI)
            $0.averageUtilization = percent.map { _ in Int32(Int(replicas: found.usage)) }
        }
        return (found.replicas, current, percent == nil ? "" : " utilization (percentage of request)")
    }

    /// Returns the usage of the pods in a PodMetricsList, omitting pods with a container that reports none.
    private static func samples(_ items: [JSONValue], of resource: String, container: String?) -> [String:
        ReplicaCalculator.Sample]
    {
        var samples: [String: ReplicaCalculator.Sample] = [:]
        for item in items {
            let containers = (item["containers"]?.array ?? []).filter {
                container == nil || $0["name"]?.string == container
            }
            let amounts = containers.compactMap { Self.amount($0["usage"]?[resource]) }
            guard let name = item["metadata"]?["name"]?.string, !amounts.isEmpty, amounts.count == containers.count
            else { continue }
            let end = item["timestamp"]?.string.flatMap { TimeText.decode($0) }.map { time in
                MetaV1.Time { $0.seconds = time.seconds }.instant
            }
            let window = Duration.nanoseconds(max(0, item["window"]?.string.flatMap(DurationText.decode) ?? 0))
            samples[name] = .init(value: amounts.reduce(0, +), since: resource == "cpu" ? end.map { $0 - window } : nil)
        }
        return samples
    }

    private func items(_ answer: Inquiry.Answer, ofWhole metric: AutoscalingV2.MetricIdentifier) throws -> [JSONValue] {
        guard let object = self.metric.object?.describedObject else {
            let selector = Self.query("", metric).first?.1 ?? "nil"
            let name = "\(self.namespace)/\(metric.name)/\(selector)"
            return try Self.wrapping("unable to get external metric \(name)") { try self.items(answer, of: "external") }
        }
        do {
            return try self.items(answer, of: "custom")
        } catch {
            throw Failure(
                "unable to get metric \(metric.name) on \(object.kind) \(self.namespace)/\(object.name): \(error)"
            )
        }
    }

    private func items(_ answer: Inquiry.Answer, of api: String) throws -> [JSONValue] {
        let list = try Self.wrapping("unable to fetch metrics from \(api) metrics API") {
            // The server answers with only this text for an API group that is not served.
            guard case .failure(let error) = answer, "\(error)".hasPrefix("404 page not found") else {
                return try answer.get()
            }
            let resource = self.request.resource.groupResource
            let missing = "the server could not find the requested resource (get \(resource))"
            throw Failure(api == "custom" ? "no custom metrics API (\(resource.group)) registered" : missing)
        }
        guard let items = list["items"]?.array, !items.isEmpty else {
            throw Failure("no metrics returned from \(api) metrics API")
        }
        return items
    }

    private static func amount(_ value: JSONValue?) -> Double? {
        value.flatMap { try? Quantity($0.string ?? $0.text) }.map { Double($0.milliValue) }
    }

    private static func quantity(_ thousandths: Double, format: Quantity.Format = .decimalSI) -> Resource.Quantity {
        let milli = Int64(exactly: thousandths) ?? (thousandths < 0 ? -.max : .max)
        return Resource.Quantity(Quantity(milli: milli, format: format))
    }

    private static func wrapping<Value>(_ context: String, _ body: () throws -> Value) throws -> Value {
        do {
            return try body()
        } catch {
            throw Failure("\(context): \(error)")
        }
    }
}

extension AutoscalingV2.MetricTarget {
    /// The value or average value, in thousandths.
    fileprivate var amount: Double { Double((self.averageValue ?? self.value)?.amount.milliValue ?? 0) }
}
