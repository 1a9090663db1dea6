internal import Documents

/// The CNI configuration that `martlet up` writes where nothing else configures the pod network.
package enum NetworkTemplate {
    /// The CNI plugins that the configuration uses.
    static let plugins = ["bridge", "host-local", "portmap"]
    /// The version of the CNI specification.
    static let version = "1.0.0"

    /// Returns a configuration with a bridge, addresses from one range per IP family, masquerading and host ports.
    ///
    /// `masquerades` is off if the service proxy's own rules, which need no iptables, do the masquerading.
    /// `dataDirectory` records the address allocations. It should be in the state directory, so that a reset or a
    /// reboot clears it.
    package static func bridge(
        name: String = "martlet",
        bridge: String = "martlet0",
        podCIDRs: [String],
        dataDirectory: String,
        masquerades: Bool = true,
        mtu: Int? = nil
    ) throws -> [UInt8] {
        let chain = Self.chain(
            bridge: bridge,
            podCIDRs: podCIDRs,
            dataDirectory: dataDirectory,
            masquerades: masquerades,
            mtu: mtu
        )
        let list: JSONValue = ["cniVersion": .string(Self.version), "name": .string(name), "plugins": .array(chain)]
        return try JSONFile.encode(list)
    }

    /// Returns the plugins of that configuration.
    static func chain(bridge: String, podCIDRs: [String], dataDirectory: String, masquerades: Bool, mtu: Int?)
        -> [JSONValue]
    {
        var plugin: JSONObject = [
            "type": .string("bridge"),
            "bridge": .string(bridge),
            "isGateway": .bool(true),
            "ipMasq": .bool(masquerades),
            "hairpinMode": .bool(true),
            "ipam": .object([
                "type": .string("host-local"),
                "dataDir": .string(dataDirectory),
                "ranges": .array(podCIDRs.map { .array([.object(["subnet": .string($0)])]) }),
                "routes": .array(podCIDRs.map { .object(["dst": .string($0.contains(":") ? "::/0" : "0.0.0.0/0")]) }),
            ]),
        ]
        if let mtu { plugin["mtu"] = .integer(Int64(mtu)) }
        let ports: JSONValue = .object([
            "type": .string("portmap"), "capabilities": .object(["portMappings": .bool(true)]),
        ])
        return [.object(plugin), ports]
    }

    /// Returns the new content of the file that holds a template; nil if the file needs no change. Plugins that others
    /// have chained to it stay, as istio-cni and linkerd-cni expect.
    package static func update(_ present: [UInt8], to template: [UInt8]) throws -> [UInt8]? {
        let found = try? JSONParser.parse(present)
        let chained = (found?["plugins"]?.array ?? []).filter { plugin in
            plugin["type"]?.string.map { !Self.plugins.contains($0) } ?? false
        }
        var wanted = try JSONParser.parse(template).object ?? [:]
        wanted["plugins"] = .array((wanted["plugins"]?.array ?? []) + chained)
        return found == .object(wanted) ? nil : try JSONFile.encode(JSONValue.object(wanted))
    }
}
