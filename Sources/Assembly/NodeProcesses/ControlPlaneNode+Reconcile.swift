internal import ClusterPKI
internal import Controllers
internal import Core
internal import DesiredObjects
internal import HighAvailability
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Store
internal import Supervision

extension ControlPlaneNode {
    /// Restores objects that were deleted or changed by hand, until the task is cancelled. Other state is restored
    /// elsewhere: the API server's objects by the API server, nftables rules by the proxy, pods' links by the runtime,
    /// and keys and the kubeconfig by `CertificateRenewal`.
    func reconcileDefaultObjects() async throws {
        let informers = SharedInformers(self.ownClient, logger: self.logger.of("default-objects"))
        let reconciler = ObjectReconciler(client: self.ownClient, informers: informers)
        var objects = self.desiredObjects
        if let endpoint = self.options.endpoint {
            let caPEM = self.identity.authority.certificatePEM
            objects += try JoinObjects(options: self.options, endpoint: endpoint, caPEM: caPEM).all()
        }
        for object in objects { try object.watch(reconciler) }
        let interval = self.options.endpoint == nil ? NodeContext.reconcileInterval : NodeContext.followInterval
        try await informers.run("desired objects", passingEvery: interval) {
            await self.keep(objects, with: reconciler)
        }
    }

    /// Makes the objects that are missing at the start, before the node needs them.
    func installDefaultObjects() async {
        await self.keep(self.desiredObjects, with: ObjectReconciler(client: self.ownClient))
        for component in self.options.components {
            await self.logger.attempt(task: "\(type(of: component))") {
                try await component.install(with: self.ownClient, clock: self.clock)
            }
        }
    }

    /// The labels and taints of the node's own Node, and the objects of all components.
    private var desiredObjects: [DesiredObject] {
        let node = ObjectKey(name: self.options.nodeName)
        let marks = DesiredObject(name: node.name) {
            _ = try $0.cache(of: CoreV1.Node.self, node)
        } keep: {
            try await self.registration.applyMarks(isFirst: false, cache: $0.cache(of: CoreV1.Node.self, node))
        }
        return [marks.keptByAll] + self.options.components.flatMap { $0.desiredObjects(self.options) }
    }

    /// Makes one pass, in which an object that fails does not hold up the others.
    private func keep(_ objects: [DesiredObject], with reconciler: ObjectReconciler) async {
        for (place, object) in objects.enumerated() where self.isLeader || !object.needsLeader {
            await self.logger.attempt(task: "\(object.name)-\(place)") { try await object.keep(reconciler) }
        }
    }

    /// Deletes the leader election Leases of other control planes if this is the store's only member. After a restore
    /// or a recovery their holder may be gone, and the components need not wait for them to expire.
    func releaseLeasesOfFormerMembers() async {
        guard self.options.isMultiNode, self.store.member?.members.count == 1 else { return }
        for name in self.options.components.flatMap({ $0.leases }) {
            let lease = try? await self.ownClient.get(CoordinationV1.Lease.self, namespace: "kube-system", name: name)
            // The identity of a standalone component contains an underscore, which no node name does.
            guard let holder = lease?.spec.holderIdentity, holder != self.options.nodeName, !holder.contains("_") else {
                continue
            }
            try? await self.ownClient.delete(CoordinationV1.Lease.self, namespace: "kube-system", name: name)
        }
    }

    /// Keeps the store's members and the Nodes in step, until the task is cancelled.
    func keepMembership() async throws {
        let logger = self.logger.of("membership")
        let informers = SharedInformers(self.ownClient, logger: logger)
        let nodes = try informers.informer(CoreV1.Node.self)
        var departures = MemberDepartures()
        try await informers.run("membership", passingEvery: NodeContext.followInterval) {
            await logger.attempt {
                for node in nodes.list() where self.isLeader && node.isLeaving {
                    try await self.ownClient.delete(CoreV1.Node.self, name: node.metadata.name)
                }
            }
            guard let member = self.store.member else { return }
            let others = member.members.filter { $0.id != member.memberID }
            await logger.attempt { try self.saveOthers(of: member) }
            self.store.formerMembers = nodes.list().filter { !member.members.contains(where: $0.runs) }
                .compactMap { $0.storePeer(port: self.options.store.port) }
            await logger.attempt {
                var missing: Set<UInt64> = []
                for other in others where member.isLeader && nodes.get(ObjectKey(name: other.name))?.runs(other) != true
                {
                    if await !member.reaches(memberID: other.id) { missing.insert(other.id) }
                }
                let learners = Set(others.filter(\.isLearner).map(\.id))
                for id in departures.departed(of: missing, learners: learners, now: self.clock.steady()) {
                    try await member.removeMember(id: id)
                    logger.notice("removed a store member without a Node", metadata: ["id": "\(String(id, radix: 16))"])
                }
            }
        }
    }

    /// Takes over the keys that a rotation has published, until the task is cancelled.
    /// - Throws: `AuthorityRotated` once the files hold other CAs or service account keys.
    func followSharedKeys() async throws {
        let informers = SharedInformers(self.ownClient, logger: self.logger.of("shared-keys"))
        let published = try informers.informer(CoreV1.ConfigMap.self, named: KeyRotation.configMap)
        let key = CertificateKey(derivedFrom: self.identity.storeAuthority.privateKeyPEM)
        try await informers.run("shared keys", passingEvery: NodeContext.followInterval) {
            guard let keys = published.get(KeyRotation.configMap).flatMap({ SharedKeys($0, sealedWith: key) }) else {
                return
            }
            var isRotated = false
            await self.logger.attempt {
                guard try keys.generation > SharedKeys.generation(in: self.layout.pki) else { return }
                try keys.write(to: self.layout.pki)
                isRotated = try !self.identity.isUpToDate()
            }
            if isRotated { throw AuthorityRotated() }
            self.publishCredentials()
        }
    }
}

extension CoreV1.Node {
    /// True if this Node has the member's address. It is false for another machine that has taken over the name.
    fileprivate func runs(_ member: Etcd.Member) -> Bool {
        self.status.addresses.contains { own in
            member.peerURLs.contains { $0.hasPrefix("https://\(own.address.asURLHost):") }
        }
    }
}
