internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of Events.
enum EventRules {
    private static let nameBytesMax = 128
    private static let messageBytesMax = 1024

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.Event.self) { event in
            // Only newer clients set `eventTime`, and stricter rules apply to them.
            event.eventTime.underlying.isEmpty ? Self.oldErrors(event) : Self.newErrors(event)
        }
    }

    /// The further rules of `events.k8s.io/v1`: no deprecated field is set, and only the series changes.
    static func strictErrors(_ event: CoreV1.Event, from old: CoreV1.Event?) -> [FieldError] {
        var errors =
            old == nil ? Check.name(unlessEmpty: event.metadata.name, "metadata.name", NameRules.dnsSubdomain) : []
        if let series = event.series, series != old?.series {
            if series.count < 2 { errors.append(.invalid("series.count", "", "should be at least 2")) }
            if series.lastObservedTime.underlying.isEmpty { errors.append(.required("series.lastObservedTime")) }
        }
        if let old { return errors + Self.changeErrors(event, from: old) }
        if event.eventTime.underlying.isEmpty { errors.append(.required("eventTime")) }
        if event.type != "Normal", event.type != "Warning" {
            errors.append(.invalid("type", "", "has invalid value: \(event.type)"))
        }
        let deprecated: [(path: FieldPath, isUnset: Bool)] = [
            ("firstTimestamp", event.firstTimestamp.isUnset), ("lastTimestamp", event.lastTimestamp.isUnset),
            ("count", event.count == 0), ("source", event.source.underlying.isEmpty),
        ]
        return errors + deprecated.filter { !$0.isUnset }.map { .invalid($0.path, "", "needs to be unset") }
    }

    private static func changeErrors(_ event: CoreV1.Event, from old: CoreV1.Event) -> [FieldError] {
        // Compare as JSON, because protobuf may carry more precise times than a patch sends back.
        let new = event.underlying.jsonValue
        let old = old.underlying.jsonValue
        return CoreV1.Event.schema.fieldsInJSONOrder.compactMap(\.json)
            .filter { $0 != "metadata" && $0 != "series" && new[$0] != old[$0] }
            .map { name in
                let path = FieldPath(name == "reportingComponent" ? "reportingController" : name)
                return .invalid(path, BadValue(new[name] ?? JSONValue.string("")), Check.immutable)
            }
    }

    /// Validates the namespace of a legacy event. Events about cluster-scoped objects, such as nodes, go in `default`.
    private static func oldErrors(_ event: CoreV1.Event) -> [FieldError] {
        let namespace = event.involvedObject.namespace
        let place = event.metadata.namespace
        let isInPlace = namespace.isEmpty ? place.isEmpty || place == "default" : place == namespace
        return isInPlace ? [] : [Self.misplaced(namespace)]
    }

    private static func newErrors(_ event: CoreV1.Event) -> [FieldError] {
        var errors: [FieldError] = []
        let namespace = event.involvedObject.namespace
        if namespace.isEmpty, !["default", "kube-system"].contains(event.metadata.namespace) {
            errors.append(Self.misplaced(namespace))
        }
        errors += Check.required(event.reportingComponent, "reportingComponent")
        errors += Check.name(event.reportingComponent, at: "reportingComponent", rule: NameRules.qualifiedName)
        for (field, text) in [
            ("reportingInstance", event.reportingInstance), ("action", event.action), ("reason", event.reason),
        ] {
            errors += Check.required(text, FieldPath(field))
            errors += Self.lengthErrors(text, max: Self.nameBytesMax, FieldPath(field))
        }
        return errors + Self.lengthErrors(event.message, max: Self.messageBytesMax, "message")
    }

    private static func misplaced(_ namespace: String) -> FieldError {
        .invalid("involvedObject.namespace", namespace, "does not match event.namespace")
    }

    private static func lengthErrors(_ text: String, max: Int, _ path: FieldPath) -> [FieldError] {
        text.utf8.count > max ? [.invalid(path, "", "can have at most \(max) characters")] : []
    }
}
