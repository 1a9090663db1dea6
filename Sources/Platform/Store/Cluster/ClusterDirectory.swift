internal import Core
internal import Logging
internal import RPC
internal import Raft
internal import Storage
internal import Transport

/// Determines this member's ID and cluster before its first start.
struct ClusterDirectory: Sendable {
    /// The IDs and members that a new member starts with.
    struct Findings: Sendable {
        var identity: MemberIdentity
        /// The initial membership; empty if it comes from the log.
        var membership: Membership
        var members: [Etcd.Member]

        /// Returns the findings for a single-member cluster.
        static func sole(_ identity: MemberIdentity) -> Findings {
            Findings(
                identity: identity,
                membership: Membership(voters: [NodeID(identity.member)]),
                members: [Etcd.Member { $0.id = identity.member }]
            )
        }

        /// Writes the membership and the member records to a state.
        func note(in change: KeyspaceChange) throws(StorageError) {
            try change.setMembership(self.membership)
            for member in self.members { try change.setMemberRecord(member.protobuf(), of: NodeID(member.id)) }
        }
    }

    let configuration: StoreClusterConfiguration
    let logger: Logger

    /// Computes the IDs for a new cluster, or asks the other members of an existing one.
    func find() async throws -> Findings {
        self.configuration.isNew ? try Self.findings(of: self.configuration) : try await self.join()
    }

    /// Computes the IDs for a new cluster. Every member gets the same result.
    static func findings(of configuration: StoreClusterConfiguration) throws(StoreError) -> Findings {
        let token = configuration.token
        let members = configuration.initialMembers.map { member in
            Etcd.Member {
                $0.id = MemberNumbers.member(peerURLs: member.peerURLs, token: token).rawValue
                $0.name = member.name
                $0.peerURLs = member.peerURLs.sorted()
            }
        }
        let ids = members.map { NodeID($0.id) }
        guard Set(ids).count == ids.count else {
            throw StoreError(.invalidRequest, "two of the initial members have the same peer URLs")
        }
        guard let own = members.first(where: { $0.name == configuration.name }) else {
            let name = configuration.name
            throw StoreError(.invalidRequest, "couldn't find local name \"\(name)\" in the initial cluster")
        }
        guard own.peerURLs == configuration.peerURLs.sorted() else {
            throw StoreError(
                .invalidRequest,
                "--initial-cluster has \(own.peerURLs.joined(separator: ",")) for \(own.name) but "
                    + "--initial-advertise-peer-urls is \(configuration.peerURLs.joined(separator: ","))"
            )
        }
        let identity = MemberIdentity(member: own.id, cluster: MemberNumbers.cluster(of: ids))
        return Findings(identity: identity, membership: Membership(voters: ids), members: members)
    }

    private func join() async throws -> Findings {
        let own = Set(self.configuration.peerURLs)
        let others = self.configuration.initialMembers.flatMap(\.peerURLs).filter { !own.contains($0) }
        for url in others {
            guard let list = await self.ask(url) else { continue }
            guard let member = list.members.first(where: { Set($0.peerURLs) == own }) else {
                let urls = own.sorted().joined(separator: ",")
                var error = StoreError(.memberNotFound, "the cluster does not know of a member with peer URLs \(urls)")
                error.advice = "add it with `etcdctl member add` first"
                throw error
            }
            let identity = MemberIdentity(member: member.id, cluster: list.header.clusterId)
            return Findings(identity: identity, membership: Membership(voters: []), members: list.members)
        }
        throw StoreError(
            .unavailable,
            "cannot fetch cluster info from peer urls: could not retrieve cluster information"
        )
    }

    private func ask(_ text: String) async -> Etcd.MemberListResponse? {
        guard let url = HTTPURL(origin: text) else { return nil }
        do {
            var options = HTTPClientOptions()
            options.connectTimeout = .seconds(2)
            let tls = url.isSecure ? self.configuration.tls ?? TLSClientConfiguration() : nil
            let http = try HTTPClient(endpoint: url.endpoint, tls: tls, options: options, logger: self.logger)
            let client = GRPCClient(http: http)
            let request = Etcd.MemberListRequest()
            let answer = try? await client.call(StorePeer.PeerService.members, request, timeout: .seconds(5))
            await http.shutdown()
            return answer
        } catch {
            return nil
        }
    }
}
