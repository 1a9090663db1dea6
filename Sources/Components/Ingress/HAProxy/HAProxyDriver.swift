internal import Core
internal import Linux
internal import NIOCore

/// Makes HAProxy serve a routing table and its endpoints, whatever state it is in.
struct HAProxyDriver {
    /// The state of a running HAProxy.
    private struct Status: Equatable {
        /// The digest of the newest worker's configuration, and that worker's PID.
        var digest: String
        var worker: String
        /// The number of reloads that have failed since the last one that did not.
        var failures: String

        init?(_ text: String) {
            func word(after label: String) -> String? {
                text.firstRange(of: label).map { String(text[$0.upperBound...].prefix { $0 != "\n" && $0 != "]" }) }
            }
            guard let digest = word(after: "description: table"), let worker = word(after: "\nPid: ") else {
                return nil
            }
            self.digest = digest
            self.worker = worker
            self.failures = word(after: "[failed: ") ?? "0"
        }
    }

    /// The interval at which HAProxy's servers are compared with endpoints that have not changed.
    private static let auditInterval = Duration.seconds(30)
    /// The time that HAProxy gets to take a configuration, and the interval at which it is asked meanwhile.
    private static let reloadTime = Duration.seconds(60)
    private static let pollInterval = Duration.milliseconds(20)

    /// HAProxy names one bad certificate per check of its configuration. After this many from one namespace, the rest
    /// of that namespace's new certificates wait for the next pass, so that they do not delay everybody's changes.
    private static let rejectionsPerPassMax = 4
    private static let processors = System.coreCount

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
    /// The reason why the last `apply` has replaced a running HAProxy; nil if it has not.
    private(set) var replacement: String?
    /// True from the time that HAProxy is seen to serve until it is started again or told to stop.
    private var hasServed = false
    /// The servers that a worker has last been given; nil after a failure.
    private var applied: (status: Status, servers: ServerPlan, time: Instant)?

    init(process: HAProxyProcess, clock: any WallClock) {
        self.process = process
        self.clock = clock
    }

    /// Changes servers through the run-time API, and reloads only for other changes.
    /// - Parameter localAddresses: the node's own addresses. Endpoints there at a port of the table are left out,
    ///   because HAProxy would connect to itself in a loop.
    mutating func apply(
        _ table: RoutingTable,
        localAddresses: Set<IPAddress> = [],
        endpoints: @escaping @Sendable (ServiceBackend) -> [EndpointGroup]?
    ) async throws {
        let ports = Set(table.ports.map(\.number))
        let plan: @Sendable (HAProxyConfiguration) -> ServerPlan = { configuration in
            ServerPlan(for: configuration.backends.compactMap(\.service), endpoints: endpoints) {
                !ports.contains($0.port) || !localAddresses.contains($0.address)
            }
        }
        self.replacement = nil
        do {
            do {
                try await self.converge(on: table, planning: plan)
            } catch let error as HAProxyProcess.Hung {
                try await self.replace(because: "\(error)")
                try await self.converge(on: table, planning: plan)
            }
        } catch {
            self.applied = nil
            // On a full disk the last configuration is better than none.
            if !table.ports.isEmpty, !Task.isCancelled, !self.process.isRunning { try? await self.start() }
            throw error
        }
    }

    private mutating func converge(
        on table: RoutingTable,
        planning plan: @escaping @Sendable (HAProxyConfiguration) -> ServerPlan
    ) async throws {
        let running = try await self.runningStatus()
        if running == nil { self.heldPorts = [] }
        var table = table
        var configuration = try await self.render(table)
        let servers = try await offloaded { [configuration] in plan(configuration) }
        defer { self.omissions += servers.omissions }
        if let running, running.digest == configuration.digest {
            if let last = self.applied, last.status == running, self.clock.steady() - last.time < Self.auditInterval,
                last.servers == servers
            {
                return
            }
            if try await self.updateServers(of: configuration, to: servers) { return self.note(running, has: servers) }
        }
        if running != nil, try await self.reloadUnchecked(configuration, servers: servers) { return }
        var rejections: [Substring: Int] = [:]
        while configuration.listens {
            let text = try await offloaded { [configuration] in configuration.text { servers[$0] } }
            guard let errorOutput = try await self.process.install(text, files: configuration.files) else { break }
            let named = table.keyPairs.filter { errorOutput.contains(HAProxyConfiguration.file(ofKeyPair: $0.key)) }
            guard !self.refusedPEMs.isSuperset(of: named.values) else {
                throw IngressError("haproxy refuses its configuration: \(errorOutput)")
            }
            self.refusedPEMs.formUnion(named.values)
            for name in named.keys { rejections[Self.namespace(ofKeyPair: name), default: 0] += 1 }
            table.keyPairs = table.keyPairs.filter { name, pem in
                rejections[Self.namespace(ofKeyPair: name), default: 0] < Self.rejectionsPerPassMax
                    || self.acceptedPEMs.contains(pem) || self.refusedPEMs.contains(pem)
            }
            configuration = try await self.render(table)
        }
        self.heldPorts = []
        guard configuration.listens else {
            self.hasServed = false
            return try await self.process.stop()
        }
        // A reload cannot change the master's user. The ports stay open until the new configuration has been checked.
        if running != nil, try await offloaded({ [process] in process.runsAsAnotherUser }) {
            try await self.replace(because: "haproxy was started as another user")
        }
        self.note(try await self.load(digest: configuration.digest), has: servers)
    }

    /// Records that HAProxy runs the rendered configuration.
    private mutating func note(_ status: Status, has servers: ServerPlan) {
        self.hasServed = true
        self.applied = (status, servers, self.clock.steady())
        self.acceptedPEMs = Set(self.rendered?.table.keyPairs.map(\.value) ?? [])
        self.heldPorts = Set(self.rendered?.table.ports.map(\.number) ?? [])
    }

    /// Reloads a configuration that HAProxy is not expected to refuse; returns false if it needs the check.
    private mutating func reloadUnchecked(_ configuration: HAProxyConfiguration, servers: ServerPlan) async throws
        -> Bool
    {
        guard self.applied != nil, configuration.listens, let table = self.rendered?.table,
            self.acceptedPEMs.isSuperset(of: table.keyPairs.values)
        else { return false }
        let text = try await offloaded { configuration.text { servers[$0] } }
        let process = self.process
        do {
            try await process.install(text, files: configuration.files) {
                self.note(try await self.load(digest: configuration.digest), has: servers)
            }
            return true
        } catch is IngressError {
            return false
        }
    }

    /// Starts or reloads HAProxy, and waits until it runs the installed configuration.
    private mutating func load(digest: String) async throws -> Status {
        let former = self.process.isRunning ? try await self.wait { _ in true } : nil
        if former == nil { try await self.start() } else { try await self.process.reload() }
        let status = try await self.wait { $0 != former }
        guard status.digest == digest, status.worker != former?.worker else {
            throw IngressError("haproxy has failed to reload, and goes on with its former configuration")
        }
        return status
    }

    /// Starts HAProxy. The former one may have ended at any step of a pass, so that is noted here.
    private mutating func start() async throws {
        if self.hasServed { self.replacement = self.replacement ?? "haproxy has ended" }
        self.hasServed = false
        try await self.process.start()
    }

    private mutating func replace(because reason: String) async throws {
        self.replacement = reason
        try await self.process.kill()
    }

    private static func namespace(ofKeyPair name: String) -> Substring { name.split(separator: "/").first ?? "" }

    /// Returns nil if HAProxy is not running. One that cannot be asked is killed.
    private mutating func runningStatus() async throws -> Status? {
        guard self.process.isRunning else { return nil }
        do {
            return try await self.wait { _ in true }
        } catch let error as IngressError {
            try await self.replace(because: "\(error)")
            return nil
        }
    }

    /// Asks for HAProxy's status until it is the awaited one.
    private func wait(for isAwaited: (Status) -> Bool) async throws -> Status {
        let late = IngressError("haproxy has not taken its configuration within \(Self.reloadTime)")
        return try await self.clock.poll(every: Self.pollInterval, timeout: Self.reloadTime, throwing: late) {
            guard self.process.isRunning else { throw IngressError("haproxy has ended") }
            do {
                return Status(try await self.process.status()).flatMap { isAwaited($0) ? $0 : nil }
            } catch is SyscallError {
                // A master that reloads refuses connections.
                return nil
            }
        }
    }

    /// Updates the servers through the run-time API; returns false if a reload is needed instead.
    private func updateServers(of configuration: HAProxyConfiguration, to plan: ServerPlan) async throws
        -> Bool
    {
        let state = try await self.process.run(commands: ["show servers state"])
        let commands = try await offloaded { () -> [String]? in
            let slots = ServerSlots(state: state)
            var commands: [String] = []
            for backend in configuration.backends {
                guard let service = backend.service, !plan.unknown.contains(service) else { continue }
                let more = slots.commands(for: backend.name, endpoints: plan[service], isHashed: backend.isHashed)
                guard let more else { return nil }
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
        let host = HAProxyConfiguration.Host(
            directory: self.process.directory,
            hasIPv6: hasIPv6,
            processors: Self.processors,
            bundle: BundledFiles.path(.programs)
        )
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
