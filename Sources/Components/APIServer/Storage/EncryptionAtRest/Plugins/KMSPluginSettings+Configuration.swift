internal import Core
internal import Documents

extension KMSPlugin.Settings {
    private static let timeoutDefault = "3s"

    /// Reads the entry of a configuration; throws `EncryptionError` naming the field.
    /// - Parameter names: the names of the plugins that came before.
    init(_ entry: JSONValue, field: String, _ names: inout Set<String>) throws {
        let name = entry["name"]?.string ?? ""
        guard !name.isEmpty else {
            throw EncryptionError(field: "\(field).name", "Required value: name is a mandatory field for a provider")
        }
        func invalid(_ member: String, value: String, problem: String) -> EncryptionError {
            EncryptionError(field: "\(field).\(member)", "Invalid value: \(GoSyntax.quoted(value)): \(problem)")
        }
        guard !name.contains(":") else {
            throw invalid("name", value: name, problem: "invalid KMS provider name \(name), must not contain ':'")
        }
        guard names.insert(name).inserted else {
            throw invalid("name", value: name, problem: "duplicate KMS provider name \(name), names must be unique")
        }
        let timeout = entry["timeout"]?.string ?? Self.timeoutDefault
        guard let nanoseconds = DurationText.decode(timeout), nanoseconds > 0 else {
            throw invalid("timeout", value: timeout, problem: "timeout should be a positive value")
        }
        let endpoint = entry["endpoint"]?.string ?? ""
        guard !endpoint.isEmpty else {
            throw invalid("endpoint", value: "", problem: "endpoint is a mandatory field for a kms")
        }
        guard endpoint.hasPrefix("unix:") else {
            let scheme = endpoint.contains(":") ? String(endpoint.prefix { $0 != ":" }) : ""
            let problem = "unsupported scheme \(GoSyntax.quoted(scheme)) for KMS provider, only unix is supported"
            throw invalid("endpoint", value: endpoint, problem: problem)
        }
        guard entry["cachesize"] != 0 else {
            let problem = "cachesize should be a positive value, or negative to disable"
            throw EncryptionError(field: "\(field).cachesize", "Invalid value: 0: \(problem)")
        }
        switch entry["apiVersion"]?.string ?? "v1" {
        case "v2": break
        case "v1":
            throw EncryptionError(
                field: field,
                "KMSv1 is deprecated and not served: use KMSv2 instead, with apiVersion v2"
            )
        case let other:
            let problem = "unsupported apiVersion apiVersion for KMS provider, only v1 and v2 are supported"
            throw invalid("apiVersion", value: other, problem: problem)
        }
        // Two more slashes begin the URL's authority component, which is empty.
        let path = endpoint.dropFirst("unix:".count)
        self.init(
            name: name,
            socket: String(path.hasPrefix("//") ? path.dropFirst(2) : path),
            timeout: .nanoseconds(nanoseconds)
        )
    }
}
