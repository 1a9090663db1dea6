internal import Core
internal import Documents

extension KMSPlugin.Settings {
    private static let timeoutDefault = "3s"

    /// Reads the entry of a configuration; throws a `ConfigurationError` that names the field.
    /// - Parameter names: the names of the plugins that came before.
    init(_ entry: ConfigurationField, _ names: inout Set<String>) throws {
        guard let name = entry["name"].text else {
            throw entry["name"].error("Required value: name is a mandatory field for a provider")
        }
        guard !name.contains(":") else {
            throw entry["name"].invalid("invalid KMS provider name \(name), must not contain ':'")
        }
        guard names.insert(name).inserted else {
            throw entry["name"].invalid("duplicate KMS provider name \(name), names must be unique")
        }
        let timeout = entry["timeout"].value?.string ?? Self.timeoutDefault
        guard let nanoseconds = DurationText.decode(timeout), nanoseconds > 0 else {
            throw entry["timeout"].invalid("timeout should be a positive value")
        }
        guard let endpoint = entry["endpoint"].text else {
            throw entry["endpoint"].error(#"Invalid value: "": endpoint is a mandatory field for a kms"#)
        }
        guard endpoint.hasPrefix("unix:") else {
            let scheme = GoSyntax.quoted(endpoint.contains(":") ? String(endpoint.prefix { $0 != ":" }) : "")
            throw entry["endpoint"].invalid("unsupported scheme \(scheme) for KMS provider, only unix is supported")
        }
        guard entry["cachesize"].value != 0 else {
            throw entry["cachesize"].invalid("cachesize should be a positive value, or negative to disable")
        }
        switch entry["apiVersion"].value?.string ?? "v1" {
        case "v2": break
        case "v1": throw entry.error("KMSv1 is deprecated and not served: use KMSv2 instead, with apiVersion v2")
        default:
            let problem = "unsupported apiVersion apiVersion for KMS provider, only v1 and v2 are supported"
            throw entry["apiVersion"].invalid(problem)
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
