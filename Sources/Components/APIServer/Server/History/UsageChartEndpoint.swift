internal import Core
internal import Documents
internal import KubernetesAPI

/// Answers `?history=true` at the paths of `metrics.k8s.io` with the charts of the last hour. It does so also where
/// metrics-server serves the present.
struct UsageChartEndpoint: Sendable {
    /// Nil if charts are turned off.
    let recorder: UsageChartRecorder?
    let stored: StoredObjects

    func respond(_ request: ServerRequest, _ definition: ResourceDefinition) async throws -> ServerResponse {
        guard let known = self.recorder?.known else {
            throw StatusError(.notFound, "this cluster records no charts, because history.usageCharts is false")
        }
        let info = request.info
        guard info.isPath(of: definition) else { throw StatusError.unknownPath }
        let selector = try ObjectSelector(request, definition, namespace: info.namespace, name: info.name)
        guard let storage = definition.isNamespaced ? self.stored.of(CoreV1.Pod.self) : self.stored.of(CoreV1.Node.self)
        else { throw StatusError.unknownPath }
        let objects =
            try await info.name.isEmpty
            ? storage.list(namespace: info.namespace) : [storage.get(namespace: info.namespace, name: info.name)]
        var items = [JSONValue]()
        var slice = TimeSlice()
        for object in objects {
            try await slice.yieldIfUsedUp()
            var subject = definition.emptyObject
            subject.objectMeta = object.objectMeta
            let name = object.objectMeta.name
            let namespace = object.objectMeta.namespace
            let pod = object.as(CoreV1.Pod.self)
            let charts = known[pod?.spec.nodeName ?? name]
            guard selector.matches(subject),
                let chart = pod == nil ? charts?.node : charts?.pods[.init(namespace: namespace, name: name)]
            else { continue }
            // An earlier pod may have had the same name.
            let created = object.objectMeta.creationTimestamp.instant.secondsSinceEpoch
            let points = chart.points.filter { Int64($0.secondsSinceEpoch) >= created }.map(Self.json)
            items.append(["namespace": .string(namespace), "name": .string(name), "points": .array(points)])
        }
        return HistoryEndpoint.response([
            "kind": "UsageHistory", "intervalSeconds": .integer(UsageChart.interval.components.seconds),
            "items": .array(items),
        ])
    }

    private static func json(_ point: UsageChart.Point) -> JSONValue {
        .array(
            [Int64(point.secondsSinceEpoch), Int64(point.millicores), Int64(point.kibibytes) << 10].map { .integer($0) }
        )
    }
}
