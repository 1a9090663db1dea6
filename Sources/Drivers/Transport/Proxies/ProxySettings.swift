package import Core
internal import Linux
internal import Synchronization

/// Chooses the proxy for a URL from `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`, as Go's `httpproxy` package does.
package struct ProxySettings: Sendable {
    /// The names of the variables. Each may also be written in lower case.
    package static let names = ["HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY"]

    private static let shared = Mutex(ProxySettings(environment: CurrentProcess.environment(_:)))

    /// The settings of this process: those of its environment, until others are assigned.
    package static var current: ProxySettings {
        get { self.shared.withLock { $0 } }
        set { self.shared.withLock { $0 = newValue } }
    }

    /// The values by name in upper case. A variable that is set to nothing is here too.
    package private(set) var variables: [String: String] = [:]
    private var exemptions: [ProxyExemption]
    private var exemptNames: Set<String> = []

    /// Reads the variables. The name in upper case wins, unless its value is empty.
    /// - Parameter fallback: the values of variables that the environment does not have in either case.
    package init(environment: (String) -> String?, fallback: [String: String] = [:]) {
        for name in Self.names {
            let values = [name, name.lowercased()].compactMap(environment)
            self.variables[name] = values.first { !$0.isEmpty } ?? values.first ?? fallback[name]
        }
        self.exemptions = (self.variables["NO_PROXY"] ?? "").split(separator: ",").compactMap { ProxyExemption($0) }
    }

    /// Exempts further destinations.
    /// - Parameters:
    ///   - entries: in the syntax of `NO_PROXY`.
    ///   - hosts: names or addresses that are exempt without their subdomains: a node may well be called `dev`.
    package mutating func exempt(_ entries: [String], hosts: [String]) {
        self.exemptions += (entries + hosts.filter { IPAddress($0) != nil }).compactMap { ProxyExemption($0[...]) }
        self.exemptNames.formUnion(hosts.map { $0.lowercased() })
    }

    /// The proxy that a variable names; nil if it is empty.
    package func proxy(in name: String) throws(TransportError) -> HTTPProxy? {
        guard let text = self.variables[name], !text.isEmpty else { return nil }
        return try HTTPProxy(text, from: name)
    }

    /// The proxy for a request; nil to connect directly. A variable that cannot be used is an error, whereas Go may
    /// then connect directly.
    package func proxy(for url: HTTPURL) throws(TransportError) -> HTTPProxy? {
        let host = url.host.lowercased()
        let address = IPAddress(String(host.prefix { $0 != "%" }))
        guard !url.isLoopback, !self.exemptNames.contains(host),
            !self.exemptions.contains(where: { $0.covers(host, address: address, port: url.port) })
        else { return nil }
        return try self.proxy(in: url.isSecure ? "HTTPS_PROXY" : "HTTP_PROXY")
    }
}
