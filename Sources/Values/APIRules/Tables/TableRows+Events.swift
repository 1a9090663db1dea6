internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addEvents(_ rows: inout Registration) {
        let columns: [TableColumn] = [
            "Last Seen", "Type", "Reason", "Object", .wide("Subobject"), .wide("Source"), "Message",
            .wide("First Seen"), .wide("Count"), .objectName(isWide: true),
        ]
        rows.add(CoreV1.Event.self, columns: columns) { event, name, _ in
            var first = JSONValue.age(of: event.firstTimestamp)
            if event.firstTimestamp.isUnset { first = JSONValue.age(of: event.eventTime) }
            var last = JSONValue.age(of: event.lastTimestamp)
            if event.lastTimestamp.isUnset { last = first }
            // An event of the new API that happened once has no count.
            var count = max(1, event.count)
            if let series = event.series {
                count = series.count
                last = JSONValue.age(of: series.lastObservedTime)
            }
            let source = event.source.component.orDefault(event.reportingComponent)
            let host = event.source.host.orDefault(event.reportingInstance)
            return Self.event(
                last: last,
                type: event.type,
                reason: event.reason,
                object: event.involvedObject,
                source: host.isEmpty ? source : "\(source), \(host)",
                message: event.message,
                first: first,
                count: count,
                name: name
            )
        }
        rows.add(EventsV1.Event.self, columns: columns) { event, name, _ in
            var first = JSONValue.age(of: event.deprecatedFirstTimestamp)
            if event.deprecatedFirstTimestamp.isUnset { first = JSONValue.age(of: event.eventTime) }
            var last = JSONValue.age(of: event.deprecatedLastTimestamp)
            if event.deprecatedLastTimestamp.isUnset { last = first }
            var count = max(1, event.deprecatedCount)
            if let series = event.series {
                count = series.count
                last = JSONValue.age(of: series.lastObservedTime)
            }
            let source = event.reportingController.orDefault(event.deprecatedSource.component)
            let host = event.reportingInstance.orDefault(event.deprecatedSource.host)
            return Self.event(
                last: last,
                type: event.type,
                reason: event.reason,
                object: event.regarding,
                source: host.isEmpty ? source : "\(source), \(host)",
                message: event.note,
                first: first,
                count: count,
                name: name
            )
        }
    }

    private static func event(
        last: JSONValue,
        type: String,
        reason: String,
        object: CoreV1.ObjectReference,
        source: String,
        message: String,
        first: JSONValue,
        count: Int32,
        name: JSONValue
    ) -> [JSONValue] {
        let kind = object.kind.lowercased()
        return [
            last, .string(type), .string(reason),
            .string(object.name.isEmpty ? kind : "\(kind)/\(object.name)"),
            .string(object.fieldPath), .string(source), .string(message.trimmed), first, .count(count),
            name,
        ]
    }
}
