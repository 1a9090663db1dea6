internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    func claim(_ claim: CoreV1.PersistentVolumeClaim) async -> Cause? {
        let volume = claim.spec.volumeName
        guard claim.status.phase != .bound else { return await self.strandedVolume(of: claim) }
        if !volume.isEmpty, await self.evidence.lacks("persistentvolumes", volume) {
            return Cause(
                claim,
                .volumeMissing,
                message: "its PersistentVolume \(volume) does not exist",
                culprit: .init(type: "persistentvolumes", name: volume)
            )
        }
        if let cause = await self.unsuitableVolumes(for: claim) { return cause }
        let name = claim.className
        let warning = await self.evidence.event(about: claim)
        // A claim that waits for its first pod has no such event.
        guard
            let failure = await self.evidence.event("FailedBinding", "ExternalProvisioning", about: claim) ?? warning
        else { return nil }
        guard !name.isEmpty, warning?.contains("\"\(name)\" not found") == true,
            await self.evidence.object("storageclasses", name) == nil
        else { return Cause(claim, .notProvisioned, message: "it has no volume yet", details: [warning ?? failure]) }
        let others = await self.evidence.list(StorageV1.StorageClass.self)?.map(\.metadata.name).joined(separator: ", ")
            .nonEmpty
        let advice = others.map { "; install it, or create the PVC anew with one of these: \($0)" } ?? ""
        return Cause(
            claim,
            .storageClassMissing,
            message: "there is no StorageClass \(name)\(advice)",
            culprit: .init(type: "storageclasses", name: name)
        )
    }

    /// Returns the cause if a claim depends on volumes that somebody has made, and none of them suits it.
    private func unsuitableVolumes(for claim: CoreV1.PersistentVolumeClaim) async -> Cause? {
        let name = claim.className
        let local = await self.evidence.object(StorageV1.StorageClass.self, StorageV1.StorageClass.localName)
        let storageClass = await self.evidence.object(StorageV1.StorageClass.self, name) ?? local?.standingIn(for: name)
        // Without the right to read the class, nothing is known about its provisioner.
        guard await self.evidence.list(StorageV1.StorageClass.self) != nil,
            !claim.spec.volumeName.isEmpty || storageClass?.hasProvisioner != true,
            let all = await self.evidence.list(CoreV1.PersistentVolume.self)
        else { return nil }
        let volumes = all.filter { volume in
            guard claim.spec.volumeName.isEmpty else { return volume.metadata.name == claim.spec.volumeName }
            return volume.className == name || volume.spec.claimRef?.isReserved(for: claim) == true
        }
        let flaws = volumes.compactMap { volume in
            Self.flaw(of: volume, for: claim).map { "\(volume.metadata.name) \($0)" }
        }
        guard flaws.count == volumes.count, !volumes.isEmpty || storageClass != nil else { return nil }
        let message =
            volumes.isEmpty
            ? "its StorageClass \(name) has no provisioner, and no PersistentVolume has that class"
            : "no PersistentVolume suits it"
        return Cause(claim, .noSuitableVolume, message: message, details: Array(flaws.prefix(Self.podsMax)))
    }

    private static func flaw(of volume: CoreV1.PersistentVolume, for claim: CoreV1.PersistentVolumeClaim) -> String? {
        if let owner = volume.spec.claimRef, !owner.isReserved(for: claim) {
            return
                "is \(volume.status.phase), and its claimRef holds it for another PVC, \(ObjectKey(owner))"
        }
        if let size = volume.spec.capacity["storage"], let wanted = claim.spec.resources.requests["storage"],
            size.amount < wanted.amount
        {
            return "is too small: it has \(size), and the PVC asks for \(wanted)"
        }
        if let mode = claim.spec.accessModes.first(where: { !volume.spec.accessModes.contains($0) }) {
            let offered = volume.spec.accessModes.map(\.rawValue).joined(separator: ", ")
            return "offers \(offered), and the PVC asks for \(mode)"
        }
        guard volume.spec.volumeMode == claim.spec.volumeMode else { return "has another volumeMode" }
        // A reservation overrides the PVC's class and selector, and naming the volume overrides the selector.
        let isReserved = volume.spec.claimRef != nil
        guard isReserved || volume.className == claim.className else {
            return "has the storageClassName \"\(volume.className)\", and the PVC \"\(claim.className)\""
        }
        if !isReserved, claim.spec.volumeName.isEmpty, claim.spec.selector?.selects(volume.metadata.labels) == false {
            return "lacks the labels of the PVC's selector"
        }
        return VolumeMatch(claim: claim).mismatch(volume, ignoringClass: true).map { "does not suit it: \($0)" }
    }

    /// Returns the cause if no working node can mount the volume of a bound claim.
    private func strandedVolume(of claim: CoreV1.PersistentVolumeClaim) async -> Cause? {
        guard let volume = await self.evidence.object(CoreV1.PersistentVolume.self, claim.spec.volumeName),
            let terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms,
            let nodes = await self.evidence.list(CoreV1.Node.self)
        else { return nil }
        let fitting = nodes.filter { $0.meets(terms) }
        guard !fitting.isEmpty else {
            let message =
                "its volume \(volume.metadata.name) is on a node with \(terms.text), and there is none. "
                + "Bring that node back, or restore the data from a backup"
            return Cause(claim, .volumeNodeMissing, message: message)
        }
        guard !fitting.contains(where: \.isReady) else { return nil }
        return Self.chain(
            claim,
            .volumeNodeDown,
            message: "the node of its volume is down",
            to: fitting.compactMap(Self.node)
        )
    }
}

extension CoreV1.Node {
    /// True if the node meets one of the terms of a node affinity.
    func meets(_ terms: [CoreV1.NodeSelectorTerm]) -> Bool {
        terms.contains { NodeTerm($0).isMet(byNode: self.name, labels: self.metadata.labels) }
    }
}

extension [CoreV1.NodeSelectorTerm] {
    /// The terms for people, such as `zone In (a, b)`.
    var text: String {
        self.map { term in
            let parts = (term.matchExpressions + term.matchFields).map {
                "\($0.key) \($0.operator)" + ($0.values.isEmpty ? "" : " (\($0.values.joined(separator: ", ")))")
            }
            return parts.joined(separator: " and ")
        }.joined(separator: ", or ")
    }
}
