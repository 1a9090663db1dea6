internal import KubernetesAPI

/// The options of a connect request, from its query: `PodExecOptions` and the like.
enum ConnectionOptions {
    /// The options of a request, after admission has seen, and perhaps changed, them.
    static func admitted(_ call: ResourceCall, by admission: AdmissionChain) async throws -> Message {
        let options = try Self.options(of: call)
        var attributes = AdmissionAttributes(operation: .connect, call: call, object: options, isDryRun: false)
        try await admission.admit(&attributes)
        try await admission.validate(&attributes)
        return attributes.object
    }

    /// The options that the query gives, and the path that follows the name of the subresource.
    static func options(of call: ResourceCall) throws -> Message {
        guard let schema = call.definition.subresource(call.subresource)?.schema else { throw StatusError.unknownPath }
        var options = Message(schema)
        for field in schema.fields {
            guard let name = field.json else { continue }
            if name == "path" {
                let path = Self.path(call.request.info)
                if !path.isEmpty { options[field.number] = .string(path) }
                continue
            }
            var texts = call.query.all(name)
            if field.kind == .int32, field.label == .repeated {
                texts = texts.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init) }
            }
            let values = try texts.map { try Self.value($0, field) }
            let value = field.label == .repeated ? Value.list(values) : values.first
            if let value, !value.isZero { options[field.number] = value }
        }
        return options
    }

    private static func value(_ text: String, _ field: FieldSchema) throws -> Value {
        switch field.kind {
        case .bool: return .bool(text != "0" && text.lowercased() != "false")
        case .int32:
            // The only numbers among the options are ports.
            guard let number = GoSyntax.port(text) else {
                throw StatusError.badRequest("cannot convert to []int32: \(GoSyntax.unsignedError(text))")
            }
            return .int(Int64(number))
        default: return .string(text)
        }
    }

    /// Returns the path after the subresource, which is empty or begins with a slash.
    private static func path(_ info: RequestInfo) -> String {
        let path = info.remainder.isEmpty ? "" : "/" + info.remainder.joined(separator: "/")
        return info.path.hasSuffix("/") && !path.hasSuffix("/") ? path + "/" : path
    }
}
