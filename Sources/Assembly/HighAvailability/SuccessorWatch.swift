internal import Blocking
package import ClusterPKI
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
package import Logging
internal import Node
internal import NodeConfiguration
package import NodeState
internal import Reporting
package import Store
internal import Supervision
internal import Transport

/// Makes a control plane stand down when a restore or a recovery has made a newer store of its cluster.
///
/// Both give the store another cluster ID and a far higher revision. Only a store that answers with the cluster's own
/// CA, at the address of one of its control planes or at its endpoint, counts. The newer store does not reach out to
/// the older one, so that a trial of a backup on a further machine cannot stop the cluster that it was made of.
///
/// State: belongs to one task.
package struct SuccessorWatch {
    /// The time for an answer. It delays the start of a control plane while another one is off.
    private static let timeLimit = Duration.seconds(1)

    private let identity: ClusterIdentity
    private let member: StoreMember
    private let logger: Logger
    /// The connections that have worked, by URL.
    private var clients: [String: EtcdStore] = [:]

    package init(_ identity: ClusterIdentity, member: StoreMember, logger: Logger) {
        self.identity = identity
        self.member = member
        self.logger = logger
    }

    private var options: ClusterOptions { self.identity.options }
    /// False in a new cluster, and for a learner that still waits for its copy of the store.
    private var hasData: Bool { self.member.appliedRevision > 1 }

    /// Looks again and again until the task is cancelled, and reports the older stores that it finds.
    /// - Parameters:
    ///   - formerMembers: returns the control planes that have a Node, but no member.
    ///   - didLook: called after each look that has found no successor.
    /// - Throws: `StoreFailure` if there is a successor.
    package mutating func run(clock: any WallClock, formerMembers: () -> [KnownMember], didLook: () -> Void)
        async throws
    {
        let record = FindingRecord(ClusterLayout(self.options), .predecessors)
        do {
            while true {
                let rivals = await self.ask(self.others + formerMembers()).filter {
                    $0.failure == nil && $0.clusterID != self.member.clusterID
                }
                let revision = self.member.appliedRevision
                if let successor = rivals.first(where: { $0.revision ?? 0 > revision }) {
                    throw StoreFailure.superseded(by: successor.name)
                }
                record.write(rivals.map { self.finding(ofPredecessor: $0.name) })
                didLook()
                try await clock.tick(every: NodeContext.followInterval)
            }
        } catch {
            for client in self.clients.values { await client.shutdown() }
            record.write([])
            throw error
        }
    }

    /// Throws `StoreFailure` if a successor serves at the cluster's virtual IP or load balancer. The member must have a
    /// quorum, so that it is not merely behind, and must not serve yet, since it may then answer there itself.
    package func checkEndpoint() async throws {
        guard let endpoint = self.options.endpoint, endpoint != self.options.ownEndpoint, self.hasData else { return }
        var configuration = self.identity.clientConfiguration(.reconciler)
        configuration.endpoint = .tcp(host: endpoint.host, port: endpoint.port)
        let client = try KubernetesClient(configuration, logger: self.logger)
        let version = try? await client.shutdown {
            try await withTimeLimit(Self.timeLimit) {
                try await client.list(CoreV1.Namespace.self, ListOptions(limit: 1)).resourceVersion
            }
        }
        guard let revision = version.flatMap({ Int64($0) }) else { return }
        if revision > self.member.appliedRevision + SuccessorRevision.gap { throw StoreFailure.superseded(by: nil) }
    }

    /// The other members. A member without data has only the list that its join saved.
    private var others: [KnownMember] {
        guard self.hasData else { return ClusterLayout(self.options).otherMembers.readOrEmpty() }
        return self.member.members.filter { $0.id != self.member.memberID }.compactMap(Self.peer)
    }

    private static func peer(_ member: Etcd.Member) -> KnownMember? {
        member.clientURLs.first.map { KnownMember(name: member.name, url: $0) }
    }

    private mutating func ask(_ peers: [KnownMember]) async -> [MemberReport] {
        for url in peers.map(\.url) where self.clients[url] == nil {
            // A new connection gets the certificates as they are now.
            self.clients[url] = try? StoreMembership(self.options, logger: self.logger).client(of: [url], once: true)
        }
        let asked = peers.compactMap { peer in self.clients[peer.url].map { (peer: peer, client: $0) } }
        let answers = await asked.mapAtOnce { await MemberReport($0.peer.name, $0.client, within: Self.timeLimit) }
        let working = Set(zip(asked, answers).filter { $1.failure == nil }.map(\.0.peer.url))
        for (url, client) in self.clients where !working.contains(url) {
            self.clients[url] = nil
            await client.shutdown()
        }
        return answers
    }

    private func finding(ofPredecessor name: String) -> Finding {
        Finding(
            .storeSuperseded,
            "\(name) still serves the store that this one has replaced, so the cluster exists twice",
            cause: "it has not reached this machine",
            steps: Remedies(self.options).rejoin(name, through: self.options.nodeName).map { $0.only(if: .noRehearsal) }
        )
    }
}
