internal import Core
internal import Linux

/// Makes HAProxy serve a routing table and its endpoints, whatever state it is in.
struct HAProxyDriver {
    /// The time that HAProxy gets to take a configuration, and the interval at which it is asked meanwhile.
    private static let reloadTime = Duration.seconds(60)
    private static let pollInterval = Duration.milliseconds(20)

    /// HAProxy names one bad certificate per check of its configuration. After this many from one namespace, the rest
    /// of that namespace's new certificates wait for the next pass, so that they do not delay everybody's changes.
    private static let refusalsPerPassMax = 4

    private let process: HAProxyProcess
    private let clock: any WallClock
    private var rendered: (table: RoutingTable, configuration: HAProxyConfiguration)?
    /// The ports of the running configuration.
    private var heldPorts: Set<Int> = []
    /// Key pairs that OpenSSL refuses though the controller could read them.
    private var refusedPEMs: Set<String> = []
    /// Key pairs that HAProxy has taken.
    private var acceptedPEMs: Set<String> = []
    /// The parts of the table that this node leaves out, each with its reason.
    private(set) var omissions: [String] = []

    init(process: HAProxyProcess, clock: any WallClock) { (self.process, self.clock) = (process, clock) }

    /// Changes servers through the run-time API, and reloads only for other changes.
    /// - Parameter localAddresses: the node's own addresses. Endpoints there at a port of the table are left out,
    ///   because HAProxy would connect to itself in a loop.
    mutating func apply(
        _ table: RoutingTable,
        localAddresses: Set<IPAddress> = [],
        endpoints: @escaping @Sendable (ServiceBackend) -> [EndpointGroup]
    ) async throws {
        let ports = Set(table.ports.map(\.number))
        do {
            try await self.converge(on: table) { configuration in
                ServerPlan(for: configuration.backends.compactMap(\.service), endpoints: endpoints) {
                    !ports.contains($0.port) || !localAddresses.contains($0.address)
                }
            }
        } catch {
            // On a full disk the last configuration is better than none.
            if !table.ports.isEmpty, !Task.isCancelled, !self.process.isRunning { try? await self.process.start() }
            throw error
        }
    }

    private mutating func converge(
        on table: RoutingTable,
        planning plan: @escaping @Sendable (HAProxyConfiguration) -> ServerPlan
    ) async throws {
        let running = try await self.runningDigest()
        if running == nil { self.heldPorts = [] }
        var table = table
        var configuration = try await self.render(table)
        let servers = try await offloaded { [configuration] in plan(configuration) }
        defer { self.omissions += servers.omissions }
        if running == configuration.digest, try await self.updateServers(of: configuration, to: servers) { return }
        var refusals: [Substring: Int] = [:]
        while configuration.listens {
            let text = try await offloaded { [configuration] in configuration.text { servers[$0] } }
            guard let complaint = try await self.process.install(text, files: configuration.files) else { break }
            let named = table.keyPairs.filter { complaint.contains(HAProxyConfiguration.file(ofKeyPair: $0.key)) }
            guard !self.refusedPEMs.isSuperset(of: named.values) else {
                throw IngressError("haproxy refuses its configuration: \(complaint)")
            }
            self.refusedPEMs.formUnion(named.values)
            for name in named.keys { refusals[Self.namespace(ofKeyPair: name), default: 0] += 1 }
            table.keyPairs = table.keyPairs.filter { name, pem in
                refusals[Self.namespace(ofKeyPair: name), default: 0] < Self.refusalsPerPassMax
                    || self.acceptedPEMs.contains(pem) || self.refusedPEMs.contains(pem)
            }
            configuration = try await self.render(table)
        }
        self.acceptedPEMs = Set(self.rendered?.table.keyPairs.map(\.value) ?? [])
        self.heldPorts = []
        guard configuration.listens else { return try await self.process.stop() }
        if running == nil { try await self.process.start() } else { try await self.process.reload() }
        try await self.wait { $0 == configuration.digest }
    }

    private static func namespace(ofKeyPair name: String) -> Substring { name.split(separator: "/").first ?? "" }

    /// Returns the digest of the running configuration; nil if HAProxy is not running. A hung HAProxy is killed.
    private func runningDigest() async throws -> String? {
        guard self.process.isRunning else { return nil }
        do {
            return try await self.wait { _ in true }
        } catch is IngressError {
            try await self.process.kill()
            return nil
        }
    }

    /// Asks for the newest worker's digest until it is the awaited one. A master that reloads refuses connections.
    @discardableResult
    private func wait(for isAwaited: (String) -> Bool) async throws -> String {
        let deadline = self.clock.steady() + Self.reloadTime
        while self.clock.steady() < deadline, self.process.isRunning {
            let lines = (try? await self.process.run(commands: ["show info"]))?.split(separator: "\n") ?? []
            let digest = lines.first { $0.hasPrefix("description: table") }.map { String($0.suffix(64)) }
            if let digest, isAwaited(digest) { return digest }
            try await self.clock.sleep(for: Self.pollInterval)
        }
        guard self.clock.steady() >= deadline else { throw IngressError("haproxy has ended") }
        throw IngressError("haproxy has not taken its configuration within \(Self.reloadTime)")
    }

    /// Updates the servers through the run-time API; returns false if a reload is needed instead.
    private mutating func updateServers(of configuration: HAProxyConfiguration, to plan: ServerPlan) async throws
        -> Bool
    {
        self.heldPorts = Set(self.rendered?.table.ports.map(\.number) ?? [])
        let state = try await self.process.run(commands: ["show servers state"])
        let commands = try await offloaded { () -> [String]? in
            let slots = ServerSlots(state: state)
            var commands: [String] = []
            for backend in configuration.backends {
                guard let service = backend.service else { continue }
                guard let more = slots.commands(for: backend.name, endpoints: plan[service]) else { return nil }
                commands += more
            }
            return commands
        }
        guard let commands else { return false }
        try await self.process.run(commands: commands)
        return true
    }

    /// Renders the table without what would make HAProxy refuse all of it.
    private mutating func render(_ whole: RoutingTable) async throws -> HAProxyConfiguration {
        var table = whole
        self.refusedPEMs.formIntersection(whole.keyPairs.values)
        let refused = whole.keyPairs.filter { self.refusedPEMs.contains($0.value) }.keys.sorted()
        for name in refused { table.keyPairs[name] = nil }
        self.omissions = refused.map { "haproxy refuses the certificate of the Secret \($0)" }
        let hasIPv6 = Files.exists("/proc/net/if_inet6")
        for port in whole.ports.map(\.number) where !self.heldPorts.contains(port) {
            guard let problem = self.problem(with: port) else { continue }
            table.ports.removeAll { $0.number == port }
            self.omissions.append("\(problem)")
        }
        let host = HAProxyConfiguration.Host(directory: self.process.directory, hasIPv6: hasIPv6)
        let configuration = try await offloaded { [table, rendered = self.rendered] in
            guard let rendered, rendered.table == table else { return HAProxyConfiguration(table, host: host) }
            return rendered.configuration
        }
        self.rendered = (table, configuration)
        self.omissions += configuration.omissions
        return configuration
    }

    /// The reason why HAProxy could not listen at a port.
    private func problem(with port: Int) -> PortCheck.Problem? {
        guard let holder = PortHolder.find(.tcp, port: port) else {
            return PortCheck.problem(.tcp, host: "0.0.0.0", port: port)
        }
        return self.process.isOwn(holder.process) ? nil : .taken(port: port, by: holder)
    }
}
