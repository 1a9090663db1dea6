internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import VolumeCopies

/// The work for one volume in a round of the `LocalVolumeReconciler`. Its failure holds up no other volume.
struct VolumeUpkeep: Sendable {
    struct Outcome: Sendable {
        var hasAdvanced = false
        /// True if more is to be done soon.
        var isUnsettled = false
        var failures: [EventNote] = []
    }

    /// An erasure goes on without the order that began it.
    private static let timeout = Duration.seconds(10)
    /// The scheduler may go by a volume's former node for so many seconds.
    private static let schedulingLagSeconds: Int64 = 10

    let volume: CoreV1.PersistentVolume
    let world: World
    let client: KubernetesClient

    /// Takes the volume's next step, and leads its claim and its pods to its node.
    func run(_ inventory: VolumeInventory) async -> Outcome {
        var outcome = Outcome()
        guard let decision = inventory.state(of: self.volume)?.decide() else { return outcome }
        outcome.isUnsettled = decision.step != nil || decision.condition == .moving
        if let step = decision.step {
            let isTaken = await self.attempt(&outcome.failures) { try await self.take(step) }
            outcome.hasAdvanced = isTaken == true
        }
        if let claim, self.selectsAnotherNode(claim) {
            await self.attempt(&outcome.failures) { try await self.lead(claim) }
        }
        for pod in self.replaceablePods { await self.attempt(&outcome.failures) { try await self.delete(pod) } }
        return outcome
    }

    @discardableResult
    private func attempt<Value: Sendable>(
        _ failures: inout [EventNote],
        _ work: @escaping @Sendable () async throws -> Value
    )
        async -> Value?
    {
        do {
            return try await SystemWallClock().withTimeout(Self.timeout, work)
        } catch let error as StatusError where error.isNotFound {
            return nil
        } catch {
            failures.append(
                EventNote(object: self.volume, type: .warning, reason: "VolumeUnsettled", message: "\(error)")
            )
            return nil
        }
    }

    /// Returns false if the PersistentVolume has changed since the cache had it, and so before the nodes answered.
    private func take(_ step: VolumeDecision.Step) async throws -> Bool {
        let present = try await self.client.get(CoreV1.PersistentVolume.self, name: self.volume.metadata.name)
        guard present.metadata.resourceVersion == self.volume.metadata.resourceVersion else { return false }
        switch step {
        case .write(let binding):
            try await self.client.update(present.bound(as: binding, now: SystemWallClock().now().secondsSinceEpoch))
        case .order(var order, let node):
            if case .recover = order.action, let claim = present.spec.claimRef {
                let namespace = self.world.get(CoreV1.Namespace.self, ObjectKey(name: claim.namespace))
                // A namespace that is not in the cache yet is there in the next round.
                guard let tenant = namespace?.firstUID else { return false }
                order.owner = VolumeOwner(claim: "\(ObjectKey(claim))", tenant: tenant)
            }
            try await VolumeInventory.send(order, to: node, client: self.client)
        }
        return true
    }

    // MARK: After a move

    private var claim: CoreV1.PersistentVolumeClaim? {
        let claim = self.volume.spec.claimRef.flatMap {
            self.world.get(CoreV1.PersistentVolumeClaim.self, ObjectKey($0))
        }
        return claim?.spec.volumeName == self.volume.metadata.name ? claim : nil
    }

    private func selectsAnotherNode(_ claim: CoreV1.PersistentVolumeClaim) -> Bool {
        ![nil, self.volume.localNode].contains(claim.metadata.annotations[VolumeAnnotation.selectedNode])
    }

    /// A tenant cannot read the volume, so `mctl undo` learns its node from the claim.
    private func lead(_ claim: CoreV1.PersistentVolumeClaim) async throws {
        let annotations: JSONValue = [VolumeAnnotation.selectedNode: .string(self.volume.localNode ?? "")]
        try await self.client.patch(
            CoreV1.PersistentVolumeClaim.self,
            namespace: claim.metadata.namespace,
            name: claim.metadata.name,
            .merge(["metadata": ["annotations": annotations]])
        )
    }

    /// The pods that wait on the volume's former node, and whose controllers would make them again on the right one. A
    /// pod that came later names its node itself, and so would its replacement.
    private var replaceablePods: [CoreV1.Pod] {
        guard let latest = self.volume.movedAt?.plus(Self.schedulingLagSeconds), let claim else { return [] }
        let pods = self.world.list(CoreV1.Pod.self, namespace: claim.metadata.namespace)
        return self.volume.strandedPods(among: pods).filter { pod in
            pod.metadata.controllerReference != nil && pod.metadata.creationTimestamp.seconds <= latest
        }
    }

    private func delete(_ pod: CoreV1.Pod) async throws {
        let options = DeleteOptions(uid: pod.metadata.uid)
        try await self.client.delete(
            CoreV1.Pod.self,
            namespace: pod.metadata.namespace,
            name: pod.metadata.name,
            options
        )
    }
}
