internal import ClusterPKI
internal import Controllers
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
package import Logging
internal import Node
package import NodeConfiguration
package import Reporting
internal import VolumeCopies

/// Gives a claim the data of a copy that a person has chosen (`martlet volume revive`). It writes that wish into the
/// PersistentVolume, and waits for the volumes' reconciler. It needs no history, and erases nothing.
package struct VolumeRecovery {
    /// The copy to revive, with all that is known of its volume.
    private struct Plan {
        let report: VolumeReport
        let chosen: PlacedCopy
        let state: LocalVolumeState
        /// The PersistentVolume, which may still have to be created.
        let volume: CoreV1.PersistentVolume
        /// The first UID of the claim's namespace; nil if that still has to be created.
        let tenant: String?
    }

    private let claim: String
    private let copy: String?
    private let confirmation: Confirmation
    private let console = Console()

    /// - Parameters:
    ///   - claim: the PVC, as `NAMESPACE/NAME`.
    ///   - copy: the name of a copy; nil if the claim has only one that is not live.
    package init(claim: String, copy: String?, confirmation: Confirmation) {
        self.claim = claim
        self.copy = copy
        self.confirmation = confirmation
    }

    /// Revives the copy. After an interruption it can be run again.
    /// - Throws: `BootstrapError` if the copy is unclear or in use, or if the claim has another volume.
    package func run(_ options: ClusterOptions, logger: Logger) async throws {
        let names = self.claim.parts("/")
        guard names.count == 2 else {
            throw Self.error("name the claim as NAMESPACE/NAME, and not as \"\(self.claim)\"")
        }
        let key = ObjectKey(namespace: names[0], name: names[1])
        try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) { client in
            let first = try await self.plan(for: key, options: options, client: client)
            try self.confirm(first)
            // The answer may have taken long, and a pod may have started meanwhile.
            let plan = try await self.plan(for: key, options: options, client: client)
            guard plan.chosen == first.chosen, plan.tenant == first.tenant else {
                throw Self.error("the copy or its namespace has changed meanwhile")
            }
            let id = plan.chosen.copy.volume
            var volume = plan.volume.bound(as: plan.state.binding(recovering: plan.chosen), now: plan.report.now)
            // A released volume has the UID of a claim that is gone.
            if volume.status.phase == .released { volume.spec.claimRef = Self.reference(to: key) }
            if plan.tenant == nil { try await client.create(CoreV1.Namespace { $0.metadata.name = key.namespace }) }
            // The claim comes first, so that no workload makes one with an empty volume meanwhile.
            try await client.createIfMissing(Self.claim(key, for: volume))
            _ = try await plan.report.volumes[id] == nil ? client.create(volume) : client.update(volume)
            let settled = try await VolumeWait(id: id, options: options, client: client).settled()
            if let finding = settled.finding(for: id) { throw BootstrapError(.notReady, finding) }
            self.console.line("The claim \(key) has these data, on \(plan.chosen.node).")
        }
    }

    private func plan(for key: ObjectKey, options: ClusterOptions, client: KubernetesClient) async throws -> Plan {
        let report = try await VolumeReport(options, client: client)
        let chosen = try self.choose(in: report)
        let id = chosen.copy.volume
        let state = report.state(of: id) ?? report.inventory.state(of: id, binding: VolumeBinding(node: chosen.node))
        let claims = try await client.list(CoreV1.PersistentVolumeClaim.self, namespace: key.namespace).items
        let claim = claims.first { $0.metadata.name == key.name }
        let volume = report.volumes[id] ?? Self.volume(for: chosen, of: key, present: claim)
        let namespaces = try await client.list(CoreV1.Namespace.self).items
        let namespace = namespaces.first { $0.metadata.name == key.namespace }
        guard namespace?.metadata.deletionTimestamp == nil else {
            throw Self.error("the namespace \(key.namespace) is being deleted: run this again once it is gone")
        }
        try self.check(volume, state, recovering: chosen, for: key, present: claim)
        return Plan(report: report, chosen: chosen, state: state, volume: volume, tenant: namespace?.firstUID)
    }

    private func choose(in report: VolumeReport) throws -> PlacedCopy {
        let own = report.copies.filter {
            $0.copy.hasData && report.claim(of: $0) == self.claim && !report.isCurrent($0)
        }
        guard let chosen = try self.copy.map(report.copy(named:)) ?? (own.count == 1 ? own.first : nil) else {
            let choice = "has several copies; name one with --copy: \(own.map(report.describe).joined(separator: ", "))"
            throw Self.error(
                "the claim \(self.claim) \(own.isEmpty ? "has no other copy: see \(command: .listVolumes)" : choice)"
            )
        }
        guard chosen.copy.hasData else { throw Self.error("\(chosen.name) has moved away, and has no data any more") }
        guard ["", self.claim].contains(report.claim(of: chosen)) else {
            throw Self.error("\(chosen.name) is a copy of the claim \(report.claim(of: chosen))")
        }
        return chosen
    }

    private func check(
        _ volume: CoreV1.PersistentVolume,
        _ state: LocalVolumeState,
        recovering chosen: PlacedCopy,
        for key: ObjectKey,
        present claim: CoreV1.PersistentVolumeClaim?
    ) throws {
        if let used = state.copies.first(where: \.copy.isInUse) {
            throw Self.error("the claim is in use on \(used.node): scale its workload to zero, or wait for its move")
        }
        guard state.binding.wish == nil || state.binding.wish == VolumeBinding.Wish(chosen.copy) else {
            throw Self.error("another copy is being revived: run this again once that is done")
        }
        guard !state.binding.isReclaimed || state.isDeletionBlocked, volume.metadata.deletionTimestamp == nil else {
            throw Self.error("the volume \(volume.metadata.name) is being deleted: run this again once it is gone")
        }
        if let other = volume.spec.claimRef.map({ ObjectKey($0) }), other != key {
            throw Self.error("the PersistentVolume \(volume.metadata.name) belongs to the claim \(other)")
        }
        guard let claim, !claim.awaits(volume: chosen.copy.volume) else { return }
        guard claim.spec.volumeName == volume.metadata.name, claim.metadata.deletionTimestamp == nil else {
            let remedy = "scale its workload to zero, save what you need from it, delete it, and run this again"
            throw Self.error("the claim \(key) exists, and does not have the volume \(volume.metadata.name): \(remedy)")
        }
    }

    private func confirm(_ plan: Plan) throws {
        let report = plan.report
        self.console.line("This gives the claim \(self.claim) the data of \(report.describe(plan.chosen)).")
        if plan.tenant == nil {
            self.console.line("Their namespace is gone, so this creates an empty one of that name.")
            let undo = "mctl undo namespace/\(self.claim.cut(at: "/").head)"
            self.console.line("While the history has it, `\(undo)` instead brings back its other objects, too.")
        } else if !["", plan.tenant].contains(plan.chosen.copy.owner.tenant) {
            self.console.warning(
                "they are from an earlier namespace of that name, which may be another tenant's."
            )
        }
        if !plan.state.isNewest(plan.chosen) {
            self.console.warning(
                "these may not be its newest data. The newest generation is \(plan.state.newest)."
            )
        }
        for other in plan.state.candidates where other != plan.chosen {
            self.console.line("The data of \(report.describe(other)) stay on their disk.")
        }
        for node in report.inventory.silentNodes {
            self.console.warning("\(node) does not answer, and may have a newer copy.")
        }
        try self.confirmation.ask(self.console, ifDeclined: "nothing was changed")
    }

    /// Returns the PersistentVolume for a copy that has none. Only a kept one is known to have had `Delete`.
    /// - Parameter claim: the PVC that it has to fit; nil if that is still to be made.
    private static func volume(for placed: PlacedCopy, of key: ObjectKey, present claim: CoreV1.PersistentVolumeClaim?)
        -> CoreV1.PersistentVolume
    {
        var volume = CoreV1.PersistentVolume(
            local: placed.copy.volume,
            binding: VolumeBinding(node: placed.node),
            policy: placed.copy.place == .kept ? .delete : .retain
        )
        let requested = claim?.spec.resources.requests["storage"]?.amount.value ?? 1
        let size = Quantity(max(placed.copy.capacityBytes, requested), format: .binarySI)
        volume.spec.capacity = ["storage": Resource.Quantity { $0.string = "\(size)" }]
        volume.spec.accessModes = claim?.spec.accessModes ?? [.readWriteOnce]
        volume.spec.storageClassName = claim?.className ?? StorageV1.StorageClass.localName
        volume.spec.claimRef = Self.reference(to: key)
        return volume
    }

    private static func reference(to key: ObjectKey) -> CoreV1.ObjectReference {
        CoreV1.ObjectReference {
            $0.namespace = key.namespace
            $0.name = key.name
        }
    }

    private static func claim(_ key: ObjectKey, for volume: CoreV1.PersistentVolume) -> CoreV1.PersistentVolumeClaim {
        CoreV1.PersistentVolumeClaim {
            $0.metadata.namespace = key.namespace
            $0.metadata.name = key.name
            // With these, `mctl undo` finds the data after another deletion.
            $0.metadata.annotations[VolumeAnnotation.storageProvisioner] = LocalCSIDriver.name
            $0.metadata.annotations[VolumeAnnotation.selectedNode] = volume.localNode
            $0.spec.volumeName = volume.metadata.name
            $0.spec.storageClassName = volume.spec.storageClassName
            $0.spec.accessModes = volume.spec.accessModes
            $0.spec.resources.requests = volume.spec.capacity
        }
    }

    private static func error(_ text: String) -> BootstrapError {
        BootstrapError(.badOption, "\(text). Nothing was changed")
    }
}
