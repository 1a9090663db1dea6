internal import Core
package import Documents
internal import KubernetesAPI
package import Settings

/// The address at which nodes reach the API server: an IP address or a DNS name, and a port.
package struct ControlPlaneEndpoint: Hashable, Sendable, CustomStringConvertible {
    package var host: String
    package var port: Int

    package init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    /// The endpoint as `HOST:PORT`.
    package var description: String { "\(self.host.asURLHost):\(self.port)" }
    package var url: String { "https://\(self)" }
}

extension ControlPlaneEndpoint: SettingValue {
    package static var form: SettingForm { .text("HOST or HOST:PORT") }

    package init(json: JSONValue) throws(InvalidSetting) {
        self = try Self.required(json.string.flatMap(Self.init(argument:)))
    }

    package var json: JSONValue { .string(self.description) }

    /// Parses `HOST` or `HOST:PORT`. An IPv6 address needs brackets if a port follows. The default port is 6443.
    package init?(argument: String) {
        let text = IPAddress(argument) == nil ? argument.lowercased() : argument.asURLHost
        let colon = text.hasSuffix("]") ? nil : text.lastIndex(of: ":")
        let name = String(text[..<(colon ?? text.endIndex)])
        let address = name.hasPrefix("[") && name.hasSuffix("]") ? IPAddress(String(name.dropFirst().dropLast())) : nil
        guard let port = colon.map({ Int(text[$0...].dropFirst()) }) ?? 6443, (1...65_535).contains(port),
            address != nil || NameRules.dnsSubdomain(name).isEmpty
        else { return nil }
        self.init(host: address?.description ?? name, port: port)
    }
}
