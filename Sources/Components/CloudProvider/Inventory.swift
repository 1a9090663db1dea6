internal import Core
internal import Documents
internal import KubernetesAPI
internal import RPC

/// The machines and the addresses for load balancers, as an administrator lists them. Anything unknown in the file is
/// an error, so that a typo is not taken for a default.
struct Inventory: Sendable {
    /// One machine, which is the node of its name.
    struct Machine: Sendable {
        let name: String
        let internalIP: IPAddress
        /// The answer to `GetInstance`.
        let instance: CloudV1.GetInstanceResponse
    }

    /// The addresses of load balancers, and the link on which this machine answers for them.
    struct Pool: Sendable {
        let interface: String
        let addresses: [IPAddress]
    }

    /// A problem in the file.
    struct Problem: Error, CustomStringConvertible {
        let description: String
    }

    private static let scheme = "bare://"
    private static let poolMax = 4096
    private static let states: [String: CloudV1.InstanceState] = [
        "running": .instanceStateRunning, "shutdown": .instanceStateShutdown, "gone": .instanceStateGone,
    ]

    private(set) var machines: [String: Machine] = [:]
    private(set) var pool: Pool?

    init(yaml: [UInt8]) throws {
        let (value, duplicates) = try YAMLReader.valueWithDuplicates(yaml)
        if let duplicate = duplicates.first { throw Problem(description: duplicate) }
        let file = try Fields(value, at: "inventory", known: ["machines", "loadBalancers"])
        for (index, item) in try file.list("machines").enumerated() {
            let machine = try Self.machine(item, at: "machines[\(index)]")
            guard self.machines.updateValue(machine, forKey: machine.name) == nil else {
                throw Problem(description: "machines[\(index)].name: \(machine.name) is listed twice")
            }
        }
        self.pool = try value["loadBalancers"].map(Self.pool)
        let own = Set(self.machines.values.flatMap(\.instance.addresses).map(\.address))
        if let clash = self.pool?.addresses.first(where: { own.contains($0.description) }) {
            throw Problem(description: "loadBalancers.addresses: \(clash) is a machine's")
        }
    }

    /// Returns a node's machine. An unlisted machine is reported as unknown, not gone: the file may be truncated.
    func machine(of node: CloudV1.Node) throws -> Machine {
        guard node.providerId.isEmpty || node.providerId.hasPrefix(Self.scheme) else {
            throw GRPCStatus(.invalidArgument, "providerID \"\(node.providerId)\" does not start with \(Self.scheme)")
        }
        let name = node.providerId.isEmpty ? node.name : String(node.providerId.dropFirst(Self.scheme.count))
        guard let machine = self.machines[name] else {
            throw GRPCStatus(.notFound, "machine \(name) is not in the inventory")
        }
        return machine
    }

    private static func machine(_ value: JSONValue, at path: String) throws -> Machine {
        let known: Set = ["name", "internalIP", "externalIP", "zone", "region", "instanceType", "labels", "state"]
        let fields = try Fields(value, at: path, known: known)
        let name = try fields.text("name")
        guard NameRules.dnsSubdomain(name).isEmpty else { throw fields.problem("name", "must be a node's name") }
        guard let internalIP = try fields.address("internalIP") else { throw fields.problem("internalIP", "required") }
        guard let state = Self.states[try fields.text("state", default: "running")] else {
            throw fields.problem("state", "must be running, shutdown or gone")
        }
        let addresses = [("InternalIP", internalIP), ("ExternalIP", try fields.address("externalIP"))]
        let instance = try CloudV1.GetInstanceResponse {
            $0.state = state
            $0.providerId = Self.scheme + name
            $0.addresses = addresses.compactMap { type, ip in
                ip.map { ip in
                    CloudV1.NodeAddress {
                        $0.type = type
                        $0.address = ip.description
                    }
                }
            }
            $0.addresses.append(
                CloudV1.NodeAddress {
                    $0.type = "Hostname"
                    $0.address = name
                }
            )
            $0.zone = try fields.text("zone")
            $0.region = try fields.text("region")
            $0.instanceType = try fields.text("instanceType")
            $0.labels = try fields.texts("labels")
        }
        return Machine(name: name, internalIP: internalIP, instance: instance)
    }

    private static func pool(_ value: JSONValue) throws -> Pool {
        let fields = try Fields(value, at: "loadBalancers", known: ["interface", "addresses"])
        let interface = try fields.text("interface")
        guard !interface.isEmpty else { throw fields.problem("interface", "required") }
        var addresses: [IPAddress] = []
        for item in try fields.list("addresses") {
            guard let range = item.string.flatMap(CIDR.init(addressOrRange:)), range.address.isIPv4 else {
                throw fields.problem("addresses", "must be IPv4 addresses or CIDRs")
            }
            let count = 1 << (32 - range.prefixLength)
            guard addresses.count + count <= Self.poolMax else {
                throw fields.problem("addresses", "must be at most \(Self.poolMax)")
            }
            addresses += (0..<count).compactMap(range.address(at:))
        }
        guard addresses.allSatisfy(\.isGlobalUnicast) else { throw fields.problem("addresses", "must be unicast") }
        return Pool(interface: interface, addresses: addresses)
    }
}

extension Inventory {
    /// A mapping in the file, with its path for errors.
    private struct Fields {
        private let object: JSONObject
        private let path: String

        init(_ value: JSONValue, at path: String, known: Set<String>) throws {
            guard let object = value.object else { throw Problem(description: "\(path): must be a mapping") }
            self.object = object
            self.path = path
            if let key = object.keys.first(where: { !known.contains($0) }) { throw self.problem(key, "unknown field") }
        }

        func problem(_ key: String, _ text: String) -> Problem { Problem(description: "\(self.path).\(key): \(text)") }

        func text(_ key: String, default fallback: String = "") throws -> String {
            guard let value = self.object[key] else { return fallback }
            guard let text = value.string else { throw self.problem(key, "must be a string") }
            return text
        }

        func address(_ key: String) throws -> IPAddress? {
            guard self.object[key] != nil else { return nil }
            guard let address = IPAddress(try self.text(key)) else { throw self.problem(key, "must be an IP address") }
            return address
        }

        func list(_ key: String) throws -> [JSONValue] {
            guard let items = (self.object[key] ?? []).array else { throw self.problem(key, "must be a list") }
            return items
        }

        func texts(_ key: String) throws -> [String: String] {
            guard let value = self.object[key] else { return [:] }
            let inner = try Fields(value, at: "\(self.path).\(key)", known: Set(value.object?.keys ?? []))
            return try inner.object.keys.reduce(into: [:]) { $0[$1] = try inner.text($1) }
        }
    }
}
