internal import Blocking
package import ClusterPKI
internal import Core
internal import Identity
internal import KubernetesAPI
package import Logging
internal import Node
package import NodeConfiguration
package import NodeState
internal import Reporting
package import Store
internal import Supervision
internal import Transport

/// A control plane's membership in the store, for commands that change it from outside the node's process.
package struct StoreMembership: Sendable {
    private let options: ClusterOptions
    private let tls: TLSClientConfiguration
    private let logger: Logger

    private var layout: ClusterLayout { ClusterLayout(self.options) }

    /// Reads the store's client certificate; throws on a machine that is no control plane.
    package init(_ options: ClusterOptions, logger: Logger) throws {
        func read(_ name: String) throws -> String {
            let path = "\(ClusterLayout(options).pki)/\(name)"
            if let text = try KeyFile.read(path) { return text }
            throw BootstrapError(.file, "\(path) is missing: run this on a control plane")
        }
        self.tls = try TLSClientConfiguration(
            trust: .authorities(pem: read("\(ClusterAuthority.store.rawValue).crt")),
            certificateChainPEM: read("\(ClusterCertificate.storeClient.path).crt"),
            privateKeyPEM: read("\(ClusterCertificate.storeClient.path).key")
        )
        self.options = options
        self.logger = logger
    }

    /// The other members as this control plane knew them last; none if that file is damaged. A command that changes
    /// the store or its quorum must use `others(so:)`.
    package var othersIfKnown: [KnownMember] { self.layout.otherMembers.readOrEmpty() }

    /// Returns the other members, and throws if their file is damaged.
    /// - Parameter consequence: a clause that says what goes wrong without the file.
    package func others(so consequence: String) throws -> [KnownMember] {
        try self.layout.otherMembers.readOrRefuse(so: consequence)
    }

    /// Saves the list that `others(so:)` reads. A member that has never run has no name or client URL, and is left out.
    package static func save(_ others: [Etcd.Member], in layout: ClusterLayout) throws {
        try layout.otherMembers.update(
            others.compactMap { other in other.clientURLs.first.map { KnownMember(name: other.name, url: $0) } }
        )
    }

    /// Returns a client for the members at these URLs, by default this machine's member. If the cluster has an external
    /// etcd, the default is all its servers. The caller must shut it down.
    /// - Parameter once: true to try each member only once, and not for as long as an election takes.
    func client(of urls: [String]? = nil, once: Bool = false) throws -> EtcdStore {
        let endpoints = (urls ?? []).compactMap { HTTPURL(origin: $0)?.endpoint }
        if let external = self.options.externalStore {
            return try external.client(
                of: endpoints.isEmpty ? nil : urls,
                CertificateFiles(self.logger),
                logger: self.logger
            )
        }
        let servers = endpoints.isEmpty ? [.tcp(host: "127.0.0.1", port: self.options.store.port)] : endpoints
        return try EtcdStore(endpoints: servers, tls: self.tls, repeatFor: .seconds(once ? 0 : 3), logger: self.logger)
    }

    /// Runs `body` with such a client.
    package func withClient<Result>(
        of urls: [String]? = nil,
        _ body: (EtcdStore) async throws -> Result
    ) async throws -> Result {
        let client = try self.client(of: urls)
        return try await withCleanup(client.shutdown) { try await body(client) }
    }

    /// Asks a member for its state.
    package func ask(_ name: String, at urls: [String]) async -> MemberReport {
        do {
            return try await self.withClient(of: urls) { await MemberReport(name, $0, within: probeTimeLimit) }
        } catch {
            return MemberReport(name: name, failure: "\(error)")
        }
    }

    /// Asks the other members for their states, all at the same time. If this control plane's certificate is unusable,
    /// they count as silent: it must not take itself for the only one.
    static func askOthers(of options: ClusterOptions, logger: Logger) async -> [MemberReport] {
        let others = ClusterLayout(options).otherMembers.readOrEmpty()
        do {
            let membership = try StoreMembership(options, logger: logger)
            return await others.mapAtOnce { await membership.ask($0.name, at: [$0.url]) }
        } catch {
            return others.map { MemberReport(name: $0.name, failure: "\(error)") }
        }
    }

    /// True if this member, or another that it knows, answers as part of a quorum.
    package func hasQuorum() async -> Bool {
        await self.healthyCount(of: [self.options.storeClientURL] + self.othersIfKnown.map(\.url)) > 0
    }

    /// The number of the members at these URLs that answer as part of a quorum.
    package func healthyCount(of urls: [String]) async -> Int {
        let answers = await urls.mapAtOnce { url in
            try? await withTimeLimit { try await self.withClient(of: [url]) { try await $0.members() } }
        }
        return answers.count { $0 != nil }
    }

    /// The names of the other members that run with a store CA which this control plane does not trust.
    package func othersWithAnotherCA() async -> [String] {
        await self.othersIfKnown.mapAtOnce { await self.hasAnotherCA($0.url) ? $0.name : nil }.compactMap(\.self)
    }

    private func hasAnotherCA(_ url: String) async -> Bool {
        guard let endpoint = HTTPURL(origin: url)?.endpoint,
            let http = try? HTTPClient(endpoint: endpoint, tls: self.tls, logger: self.logger)
        else { return false }
        var problem: (any Error)?
        do {
            _ = try await http.execute(HTTPRequestHead(method: "GET", path: "/version"), timeout: .seconds(3))
        } catch {
            problem = error
        }
        await http.shutdown()
        return (problem as? TransportError)?.isDistrust == true
    }

    /// Adds this machine as a learner, and makes its store directory. A learner does not count towards the quorum; it
    /// asks to be promoted when it runs and has caught up, and the leader removes one that never runs.
    package func join(at url: String, identity: ClusterIdentity) async throws {
        let members = try await self.withClient(of: [url]) { client in
            // An interrupted join, or an earlier installation of this machine, may have left a member behind.
            try await self.removeOwn(client)
            while true {
                do {
                    return try await client.addLearner(peerURL: self.options.storePeerURL)
                } catch let error as StoreError where Self.passesSoon(error) {
                    try await SystemWallClock().sleep(for: .milliseconds(100))
                }
            }
        }
        try StoreDirectory(self.layout).makeRoom(now: SystemWallClock().now())
        var cluster = StoreClusterConfiguration(identity)
        cluster.isNew = false
        cluster.initialMembers = members.map { .init(name: $0.name, peerURLs: $0.peerURLs) }
        // The member that added the learner has certainly applied the change, so it is contacted first.
        let asked = members.firstIndex { $0.clientURLs.contains(url) }
        if let asked { cluster.initialMembers.swapAt(0, asked) }
        var configuration = StoreMemberConfiguration(dataDirectory: self.layout.store)
        configuration.cluster = cluster
        try await StoreMember.open(configuration, logger: self.logger).shutdown()
        try Self.save(members.filter { $0.peerURLs != cluster.peerURLs }, in: self.layout)
    }

    /// Another learner is soon promoted. A member's ID is made of its URL and the present second, as in etcd, so that
    /// of one which was just removed is in the way only for that long.
    private static func passesSoon(_ error: StoreError) -> Bool {
        error.code == .tooManyLearners || error.code == .memberExists
    }

    /// Removes this machine's member, through the others. It does nothing if they have no such member.
    package func leave() async throws {
        let others = try self.others(so: "this node may stay a member of the store")
        try await self.withClient(of: others.map(\.url)) { client in
            do {
                try await self.removeOwn(client)
            } catch {
                // A leader that removes itself may be gone before it has answered.
                try await self.removeOwn(client)
            }
        }
    }

    /// Removes all members but this machine's, the silent ones first, so that the quorum lasts.
    package func removeOthers() async throws {
        try await self.withClient { client in
            var others: [(id: UInt64, isHealthy: Bool)] = []
            for member in try await client.members() where !member.peerURLs.contains(self.options.storePeerURL) {
                others.append((member.id, await self.healthyCount(of: member.clientURLs) > 0))
            }
            for (id, _) in others.sorted(by: { !$0.isHealthy && $1.isHealthy }) {
                // A leader that removes itself may be gone before it has answered, and an election follows.
                var failure: (any Error)?
                let isGone = try await becomesTrue(within: .seconds(30), every: .milliseconds(200)) {
                    do { try await client.removeMember(id: id) } catch { failure = error }
                    return (try? await client.members().allSatisfy { $0.id != id }) == true
                }
                guard isGone else { throw failure ?? BootstrapError(.notReady, "the store keeps its member \(id)") }
            }
        }
        try self.layout.otherMembers.update([])
    }

    private func removeOwn(_ client: EtcdStore) async throws {
        for member in try await client.members() where member.peerURLs.contains(self.options.storePeerURL) {
            try await client.removeMember(id: member.id)
        }
    }
}

extension MemberReport {
    /// Asks the member that a client leads to.
    package init(_ name: String, _ client: EtcdStore, within limit: Duration) async {
        self.init(name: name)
        do {
            let answer = try await withTimeLimit(limit) { try await client.status() }
            self.sizeBytes = answer.dbSizeInUse
            self.isLeader = answer.leader == answer.header.memberId
            self.isLearner = answer.isLearner
            self.knowsLeader = answer.leader != 0
            self.clusterID = answer.header.clusterId
            self.revision = answer.header.revision
            self.alarms = answer.errors
            self.isDamaged = answer.errors.contains { $0.contains("memberID:\(answer.header.memberId) alarm:CORRUPT") }
        } catch {
            self.failure = "\(error)"
        }
    }
}

/// Decides when a member that has no Node and does not answer counts as permanently gone. It does no I/O.
package struct MemberDepartures {
    /// The time for a voter, which the quorum counts meanwhile.
    static let gracePeriod = Duration.seconds(15)
    /// The time that a joining control plane has to start after it was added as a learner, also on a busy machine. It
    /// is less than the minute for which the next one waits for its turn.
    static let learnerGracePeriod = Duration.seconds(45)

    private var missingSince: [UInt64: Instant] = [:]

    package init() {}

    /// Returns the members in `missing` that have been missing continuously for the grace period.
    package mutating func departed(of missing: Set<UInt64>, learners: Set<UInt64> = [], now: Instant) -> [UInt64] {
        self.missingSince = Dictionary(uniqueKeysWithValues: missing.map { ($0, self.missingSince[$0] ?? now) })
        return self.missingSince.filter { id, since in
            now - since >= (learners.contains(id) ? Self.learnerGracePeriod : Self.gracePeriod)
        }.keys.sorted()
    }
}

extension CoreV1.Node {
    /// Returns the name and the client URL that a control plane's store would have; nil for a worker.
    package func storePeer(port: Int) -> KnownMember? {
        guard self.metadata.labels[NodeTrust.controlPlaneLabel] != nil,
            let address = self.status.addresses.first(where: { $0.type == .internalIP })?.address
        else { return nil }
        return KnownMember(name: self.metadata.name, url: "https://\(address.asURLHost):\(port)")
    }
}

extension StoreClusterConfiguration {
    /// Creates the configuration of a control plane's member. Unless it is changed, it starts a new cluster.
    package init(_ identity: ClusterIdentity) {
        let name = identity.options.nodeName
        let urls = [identity.options.storePeerURL]
        let clientURLs = [identity.options.storeClientURL]
        self.init(
            name: name,
            peerURLs: urls,
            clientURLs: clientURLs,
            initialMembers: [.init(name: name, peerURLs: urls)]
        )
        // A cluster that is restored at the same address must not be taken for the old one by its members.
        self.token = BootstrapToken().text
        identity.options.store.apply(to: &self)
        self.tls = identity.storeTLS(showing: .store)
    }
}
