internal import Core
internal import KubernetesAPI
internal import Wire

/// Validation of the `clientConfig` of admission and conversion webhooks.
enum WebhookClientRules {
    typealias Service = (namespace: String, name: String, path: String?, port: Int32?)

    static func errors(url: String?, service: Service?, _ path: FieldPath) -> [FieldError] {
        switch (url, service) {
        case (let url?, nil): Self.errors(ofURL: url, path.child("url"))
        case (nil, let service?): Self.errors(service, path.child("service"))
        default: [.required(path, "exactly one of url or service is required")]
        }
    }

    private static func errors(ofURL url: String, _ path: FieldPath) -> [FieldError] {
        let parts = URLParts(url)
        let scheme = parts.scheme ?? ""
        let host = parts.hostAndPort ?? ""
        let fragment = parts.fragment ?? ""
        let query = parts.query ?? ""
        let form = "; desired format: https://host[/path]"
        var errors: [FieldError] = []
        if scheme != "https" { errors.append(.invalid(path, scheme, "'https' is the only allowed URL scheme" + form)) }
        if host.isEmpty { errors.append(.invalid(path, "", "host must be specified" + form)) }
        if let userInfo = parts.userInfo {
            errors.append(.invalid(path, userInfo, "user information is not permitted in the URL"))
        }
        if !fragment.isEmpty { errors.append(.invalid(path, fragment, "fragments are not permitted in the URL")) }
        if !query.isEmpty { errors.append(.invalid(path, query, "query parameters are not permitted in the URL")) }
        return errors
    }

    private static func errors(_ service: Service, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        for (field, value) in [("name", service.name), ("namespace", service.namespace)] where value.isEmpty {
            errors.append(.required(path.child(field)))
        }
        if let port = service.port {
            errors += NameRules.portNumber(Int64(port)).map {
                .invalid(path.child("port"), .integer(port), "port is not valid: \($0)")
            }
        }
        guard let text = service.path, !text.isEmpty, text != "/" else { return errors }
        var problems = text.hasPrefix("/") ? [] : ["must start with a '/'"]
        let segments = text.dropFirst().dropLast(text.hasSuffix("/") ? 1 : 0)
        for (index, segment) in segments.split(separator: "/", omittingEmptySubsequences: false).enumerated() {
            problems +=
                segment.isEmpty
                ? ["segment[\(index)] may not be empty"]
                : NameRules.dnsSubdomain(String(segment)).map { "segment[\(index)]: \($0)" }
        }
        return errors + problems.map { .invalid(path.child("path"), text, $0) }
    }
}
