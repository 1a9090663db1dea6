internal import Documents

/// A pod's capability arguments, for the CNI plugins that declare them (CNI conventions, "Dynamic Plugin specific
/// fields").
enum NetworkCapabilities {
    /// Returns the arguments by capability, without capabilities that the pod does not use.
    static func make(_ config: CRI.PodSandboxConfig) throws -> [String: JSONValue] {
        var result: [String: JSONValue] = [:]
        let ports = config.portMappings.filter { $0.hostPort > 0 }.map(Self.port)
        if !ports.isEmpty { result["portMappings"] = .array(ports) }
        result["bandwidth"] = try Self.bandwidth(config.annotations)
        if config.hasDnsConfig {
            let dns = config.dnsConfig
            let lists = ["servers": dns.servers, "searches": dns.searches, "options": dns.options]
            result["dns"] = .object(JSONObject(byKey: lists.mapValues { .array($0.map { .string($0) }) }))
        }
        return result
    }

    private static func port(_ mapping: CRI.PortMapping) -> JSONValue {
        var value: JSONObject = [
            "hostPort": .integer(Int64(mapping.hostPort)),
            "containerPort": .integer(Int64(mapping.containerPort)),
            "protocol": .string(mapping.protocol == .udp ? "udp" : mapping.protocol == .sctp ? "sctp" : "tcp"),
        ]
        if !mapping.hostIp.isEmpty { value["hostIP"] = .string(mapping.hostIp) }
        return .object(value)
    }

    // MARK: bandwidth

    /// Returns the ingress and egress rates in bits per second. Bursts are practically unlimited.
    private static func bandwidth(_ annotations: [String: String]) throws -> JSONValue? {
        var value: JSONObject = [:]
        for direction in ["ingress", "egress"] {
            let name = "kubernetes.io/\(direction)-bandwidth"
            let rate = try annotations[name].map { text in
                guard let rate = Self.rate(text), (1e3...1e15).contains(rate) else {
                    throw RuntimeError(.invalidArgument, "annotation \(name): \(text) is not between 1k and 1P")
                }
                return Int64(rate.rounded(.up))
            }
            value[direction + "Rate"] = .integer(rate ?? 0)
            value[direction + "Burst"] = .integer(rate == nil ? 0 : Int64(UInt32.max))
        }
        guard value.contains(where: { $0.value != .integer(0) }) else { return nil }
        return .object(value)
    }

    /// A Kubernetes quantity such as `10M`.
    private static func rate(_ text: String) -> Double? {
        let factors: [String: Double] = [
            "": 1, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15, "Ki": 0x1p10, "Mi": 0x1p20, "Gi": 0x1p30,
            "Ti": 0x1p40,
        ]
        let suffix = String(text.reversed().prefix { $0.isLetter }.reversed())
        guard let factor = factors[suffix], let number = Double(text.dropLast(suffix.count)) else { return nil }
        return number * factor
    }
}
