internal import Core
internal import KubernetesClient
internal import Linux
package import NodeState
package import Reporting
internal import StateFiles
package import Transport

/// A node's proxy variables. A command that starts the node in the background saves those that it sees, since neither
/// sudo nor systemd would pass them to the next start. A variable in the environment wins over the saved one.
package struct NodeProxies {
    private let file: NodeStateFile<[String]>
    /// The service's environment file, which commands would otherwise not see; nil for a node that is not its own.
    private let serviceFile: String?

    package init(_ layout: ClusterLayout) {
        self.file = layout.proxyVariables
        self.serviceFile = layout.isUsualNode ? "/etc/default/martlet" : nil
    }

    /// Makes a command use the proxies of the node with this data directory, if there is one.
    package static func adopt(ofNodeIn dataDirectory: String) {
        guard let marker = DirectoryMarker.ofCluster(in: dataDirectory) else { return }
        (try? ClusterOptions(marker.record))?.adoptProxies()
    }

    /// Returns the proxy variables among the assignments of an `EnvironmentFile` (systemd.exec(5)).
    static func variables(in lines: [String]) -> [String: String] {
        let all = NodeRecord.flags(in: lines.joined(separator: "\n")).mapValues { value in
            let isQuoted = value.utf8.count > 1 && ["\"", "'"].contains { value.hasPrefix($0) && value.hasSuffix($0) }
            return isQuoted ? String(value.dropFirst().dropLast()) : value
        }
        return ProxySettings(environment: { all[$0] }).variables
    }

    private var ofService: [String: String] {
        Self.variables(in: self.serviceFile.flatMap(Files.line)?.parts("\n") ?? [])
    }

    var settings: ProxySettings {
        let fallback = Self.variables(in: self.file.readOrEmpty()).merging(self.ofService) { $1 }
        return ProxySettings(environment: CurrentProcess.environment(_:), fallback: fallback)
    }

    package func save() throws {
        let saved = Self.variables(in: self.file.readOrEmpty())
        let variables = ProxySettings(environment: CurrentProcess.environment(_:), fallback: saved).variables
        let assignments = variables.filter { !$0.value.isEmpty }.map { "\($0)=\($1)" }.sorted()
        // A damaged file stays, and is reported, until there are variables to take its place.
        if !assignments.isEmpty || self.file.damage == nil { try self.file.update(assignments) }
    }

    /// The lines that tell at a start which proxies are used. They contain no credentials.
    package var summary: [ConsoleEvent] {
        let settings = self.settings
        let given = ProxySettings(environment: CurrentProcess.environment(_:))
        let exempt = settings.variables["NO_PROXY"]?.nonEmpty.map { " and \($0)" } ?? ""
        return [("HTTPS", "HTTPS_PROXY"), ("HTTP", "HTTP_PROXY")].compactMap { scheme, name in
            let path = self.ofService[name] == nil ? self.file.path : self.serviceFile ?? self.file.path
            let source = given.variables[name] == nil ? "\(name) in \(path)" : name
            do throws(TransportError) {
                return try settings.proxy(in: name).map {
                    ConsoleEvent(
                        .text,
                        "Proxy for \(scheme): \($0), except for the cluster itself\(exempt) (\(source))"
                    )
                }
            } catch {
                return ConsoleEvent(.warning, "\(scheme) requests to other machines will fail: \(error) (\(source))")
            }
        }
    }
}

extension ClusterOptions {
    /// The node's proxies, with the cluster's own ranges and names exempt.
    package var proxySettings: ProxySettings {
        var settings = NodeProxies(ClusterLayout(self)).settings
        let hosts = [self.nodeName, self.endpoint?.host, self.controlPlane.virtualIP?.description].compactMap(\.self)
        settings.exempt(
            (self.podRanges + self.serviceRanges).map(\.description) + [".svc", "." + self.networking.dnsDomain],
            hosts: hosts + self.nodeAddresses.map(\.description)
        )
        return settings
    }

    /// Makes this process use the node's proxies.
    package func adoptProxies() { ProxySettings.current = self.proxySettings }
}
