internal import Core
internal import Linux
internal import RPC

/// The routes to the nodes' pod CIDRs in this machine's kernel, which is their only record.
struct InventoryRoutes {
    /// Marks the routes as the provider's: `ip route show proto 77`.
    private static let protocolNumber: UInt8 = 77

    let inventory: Inventory

    func list() throws -> [CloudV1.Route] {
        let present = self.inventory.machines.values.filter { $0.instance.state != .instanceStateGone }
        let machines = Dictionary(present.map { ($0.internalIP, $0) }) { $0.name < $1.name ? $0 : $1 }
        return try HostRoute.all(protocolNumber: Self.protocolNumber).map { route in
            CloudV1.Route {
                $0.destinationCidr = route.destination.description
                $0.target.name = machines[route.gateway]?.name ?? ""
                $0.target.providerId = machines[route.gateway]?.instance.providerId ?? ""
            }
        }
    }

    func create(_ route: CloudV1.Route) throws {
        let destination = try Self.destination(of: route)
        let gateway = try self.inventory.machine(of: route.target).internalIP
        guard destination.address.isIPv4 == gateway.isIPv4 else {
            throw GRPCStatus(.invalidArgument, "\(gateway) cannot be the gateway to \(destination)")
        }
        // A gateway that is a node itself reaches its own pods by their bridge.
        guard try !HostLinks().addresses.contains(gateway.description) else { return }
        let wanted = HostRoute(to: destination, by: gateway, protocolNumber: Self.protocolNumber)
        if try !HostRoute.all(protocolNumber: Self.protocolNumber).contains(wanted) { try wanted.add() }
    }

    static func delete(_ route: CloudV1.Route) throws {
        let destination = try Self.destination(of: route)
        for found in try HostRoute.all(protocolNumber: Self.protocolNumber) where found.destination == destination {
            try found.remove()
        }
    }

    private static func destination(of route: CloudV1.Route) throws -> CIDR {
        guard let range = CIDR(route.destinationCidr) else {
            throw GRPCStatus(.invalidArgument, "\"\(route.destinationCidr)\" is not a CIDR")
        }
        return range.masked
    }
}
