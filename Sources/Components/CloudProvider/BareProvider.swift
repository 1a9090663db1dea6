package import Core
internal import Linux
package import Logging
internal import RPC
internal import Transport

/// The cloud provider for bare machines (`Protos/cloud/v1.proto`): instances from an inventory, and load balancers and
/// routes on the machine where it runs.
package struct BareProvider: Sendable {
    /// The provider's files and services.
    package struct Configuration: Sendable {
        let inventoryPath: String
        let socket: String
        let statePath: String
        let makesRoutes: Bool

        /// - Parameters:
        ///   - statePath: the file in which load balancers are kept across restarts.
        ///   - makesRoutes: true on the nodes' gateway.
        package init(inventoryPath: String, socket: String, statePath: String, makesRoutes: Bool) {
            self.inventoryPath = inventoryPath
            self.socket = socket
            self.statePath = statePath
            self.makesRoutes = makesRoutes
        }
    }

    private let configuration: Configuration
    private let inventory: InventoryFile
    private let clock: any WallClock
    private let logger: Logger

    /// Makes the provider; nothing runs yet.
    package init(_ configuration: Configuration, clock: any WallClock = SystemWallClock(), logger: Logger) {
        self.configuration = configuration
        self.inventory = InventoryFile(path: configuration.inventoryPath)
        self.clock = clock
        self.logger = logger
    }

    /// Serves until cancelled, also without an inventory: the load balancers that it has saved need none.
    package func run() async throws {
        let socket = self.configuration.socket
        try Files.makeDirectories(Files.parent(socket), mode: 0o700)
        let lock = try Descriptor(path: socket + ".lock", [.writeOnly, .create], mode: 0o600)
        guard try lock.lock() else { throw TransportError(.bindFailed, "another provider serves at \(socket)") }
        defer { withExtendedLifetime(lock) {} }
        do {
            _ = try self.inventory.read()
        } catch {
            self.logger.error("no inventory", metadata: [LogKey.error: "\(error.message)"])
        }
        let table = BalancerTable(path: self.configuration.statePath, logger: self.logger)
        let host = BalancerHost(table: table, clock: self.clock, logger: self.logger)
        let router = GRPCRouter(messageBytesMax: 16 << 20)
        self.registerInstances(on: router)
        self.registerLoadBalancers(on: router, table: table, host: host)
        if self.configuration.makesRoutes { self.registerRoutes(on: router) }
        // This process holds the lock, so an existing socket is stale.
        try Files.remove(socket)
        let server = try HTTPServer(addresses: [.unix(path: socket)], logger: self.logger, handler: router)
        try await server.bind()
        try Files.setMode(socket, 0o600)
        let checks = NodeHealthChecks(table: table, clock: self.clock, logger: self.logger)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("provider server") { try await server.run() }
            group.addPart("load balancers") { await host.run() }
            group.addPart("health checks") { try await checks.run() }
            try await group.next()
        }
    }

    private func registerInstances(on router: GRPCRouter) {
        router.register(CloudV1.IdentityService.getProviderInfo) { _, _ in
            CloudV1.GetProviderInfoResponse {
                $0.name = "bare"
                $0.instances = true
                $0.routes = self.configuration.makesRoutes
                $0.loadBalancers = true
            }
        }
        router.register(CloudV1.InstancesService.getInstance) { request, _ in
            try self.inventory.read().machine(of: request.node).instance
        }
    }

    private func registerRoutes(on router: GRPCRouter) {
        router.register(CloudV1.RoutesService.listRoutes) { _, _ in
            try CloudV1.ListRoutesResponse { $0.routes = try InventoryRoutes(inventory: self.inventory.read()).list() }
        }
        router.register(CloudV1.RoutesService.createRoute) { request, _ in
            try InventoryRoutes(inventory: self.inventory.read()).create(request.route)
            return CloudV1.CreateRouteResponse()
        }
        router.register(CloudV1.RoutesService.deleteRoute) { request, _ in
            try InventoryRoutes.delete(request.route)
            return CloudV1.DeleteRouteResponse()
        }
    }

    private func registerLoadBalancers(on router: GRPCRouter, table: BalancerTable, host: BalancerHost) {
        router.register(CloudV1.LoadBalancersService.ensureLoadBalancer) { request, _ in
            guard let pool = try self.inventory.read().pool else {
                throw GRPCStatus(.failedPrecondition, "the inventory has no addresses for loadBalancers")
            }
            let balancer = request.loadBalancer
            let plan = try table.set(balancer.name) { plans in
                let address = try pool.address(for: balancer, among: plans, local: HostLinks().addresses)
                return try BalancerPlan(request, address: address, interface: pool.interface)
            }
            try await host.apply(balancer.name)
            let ingress = CloudV1.Ingress {
                $0.ip = plan?.address ?? ""
                $0.ipMode = "Proxy"
            }
            return CloudV1.EnsureLoadBalancerResponse { $0.ingress = [ingress] }
        }
        router.register(CloudV1.LoadBalancersService.deleteLoadBalancer) { request, _ in
            try table.set(request.name) { _ in nil }
            try await host.apply(request.name)
            return CloudV1.DeleteLoadBalancerResponse()
        }
    }
}
