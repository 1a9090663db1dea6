internal import Controllers
package import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import VolumeCopies

extension VolumeReport {
    /// A new volume is on its node a moment before it has a PersistentVolume.
    private static let provisioningSeconds: Int64 = 30

    /// Returns the findings about all volumes and snapshots.
    func findings(asking client: KubernetesClient) async throws -> [Finding] {
        async let ofSnapshots = SnapshotInventory.findings(beside: self.inventory, client: client)
        let listed = self.copies.isEmpty ? [] : try await client.list(CoreV1.PersistentVolumeClaim.self).items
        let claims = Dictionary(listed.map { ("\(ObjectKey($0.metadata))", $0) }) { $1 }
        var findings = self.findingsOfBindings + self.unlisted
        for placed in self.copies where self.volumes[placed.copy.volume] == nil {
            let claim = claims[placed.copy.owner.claim]
            if let finding = try await self.finding(forUnbound: placed, claim: claim, client) {
                findings.append(finding)
            }
        }
        findings += self.volumes.keys.sorted().compactMap { self.finding(forRepeatedDeletionOf: $0, among: claims) }
        return await findings + ofSnapshots
    }

    private var findingsOfBindings: [Finding] {
        var missing: [String: [String]] = [:]
        var findings: [Finding] = []
        for (id, volume) in self.volumes.sorted(by: { $0.key < $1.key }) {
            guard let state = self.state(of: id) else { continue }
            let claim = volume.claim ?? volume.metadata.name
            let decision = state.decide()
            guard !state.binding.isReclaimed else {
                if state.isDeletionBlocked, decision.step == nil {
                    findings.append(self.finding(forBlockedDeletion: state, claim: claim))
                }
                continue
            }
            if decision.condition == .missing, state.copies.isEmpty {
                missing[state.binding.node, default: []].append(claim)
            } else if let finding = self.finding(for: state, in: decision.condition, claim: claim) {
                findings.append(finding)
            }
            guard volume.movedAt != nil else { continue }
            findings += volume.strandedPods(among: self.pods).map {
                Self.finding(for: $0, whoseVolumeIsOn: state.binding.node)
            }
        }
        let lost = missing.sorted { $0.key < $1.key }.map { Finding(missing: $1, on: $0, seenFrom: self.options) }
        return lost + findings
    }

    /// The findings about nodes that have volumes, and that nothing else reports, since they are Ready.
    private var unlisted: [Finding] {
        let homes = Set(self.volumes.values.compactMap(\.localNode))
        return self.inventory.failures.filter { homes.contains($0.key) }.sorted { $0.key < $1.key }.map { node, error in
            let step = RemedyStep.wait(
                "if this lasts, see \(command: .status) and \(command: .logs("local-volumes")) on \(node)"
            )
            return Finding(.volumeWaiting, "the node \(node) does not list its volumes", cause: error, steps: [step])
        }
    }

    private func finding(forBlockedDeletion state: LocalVolumeState, claim: String) -> Finding {
        Finding(
            .volumeWaiting,
            "the deleted claim \(claim) keeps its volume, because that was in the middle of a move",
            cause: "there is \(self.list(state))",
            remedy: "bring back the node to which it was moved, or else revive or erase the copy that has moved away"
        )
    }

    /// A restore brings back a claim's deletion that had begun at the time of the backup, even if it was undone since.
    private func finding(forRepeatedDeletionOf id: String, among claims: [String: CoreV1.PersistentVolumeClaim])
        -> Finding?
    {
        guard let volume = self.volumes[id], volume.spec.persistentVolumeReclaimPolicy == .delete,
            let live = self.state(of: id)?.live, live.generation > VolumeCopy.firstGeneration,
            let name = volume.claim, let claim = claims[name], claim.spec.volumeName == volume.metadata.name,
            let asked = claim.metadata.deletionTimestamp?.seconds, asked < live.changed
        else { return nil }
        return Finding(
            .volumeDeleting,
            "the claim \(name) is being deleted, and goes with its data once no pod uses it",
            cause: "that was asked for before its volume was last brought back or moved",
            remedy: "to keep the data, run `\(volume.retainingCommand)`"
        )
    }

    /// Returns the reason why pods do not get a volume, or may get the wrong rows; nil if there is none.
    package func finding(for id: String) -> Finding? {
        guard let state = self.state(of: id) else { return nil }
        return self.finding(for: state, in: state.decide().condition, claim: self.volumes[id]?.claim ?? id)
    }

    private func finding(for state: LocalVolumeState, in condition: VolumeDecision.Condition, claim: String) -> Finding?
    {
        let waiting = "pods cannot get the volume of the claim \(claim)"
        switch condition {
        case .ready: return nil
        case .missing where state.copies.isEmpty:
            return Finding(missing: [claim], on: state.binding.node, seenFrom: self.options)
        case .moving:
            let step = RemedyStep.wait("wait for that command; if it has ended, the claim is free within 20 seconds")
            return Finding(.volumeWaiting, waiting, cause: "`martlet volume move` is copying it", steps: [step])
        case .settling:
            let step = RemedyStep.wait("wait; if it lasts, the events of its PersistentVolume say why")
            return Finding(
                .volumeWaiting,
                waiting,
                cause: "it is being handed over: \(self.list(state))",
                steps: [step]
            )
        case .unconfirmed(let nodes):
            let cause =
                "\(nodes.abridged) may have newer data than \(self.list(state)), and does not answer"
            return Finding(.volumeWaiting, waiting, cause: cause, steps: self.steps(toHearFrom: nodes, about: state))
        case .forked(let other):
            let erasure = self.erasure(of: other)
            let choice = "compare their data; `\(self.recovery(of: other).command ?? "")` takes the other one"
            let remedy = "\(choice), and if you do not need it, `\(erasure.command ?? "")` erases it"
            let what = "the volume of the claim \(claim) has two copies that may each have newer data"
            return Finding(.volumeOutdated, what, cause: "they are \(self.list(state))", remedy: remedy)
        // A node that is down is reported by itself, unless the volume has left it.
        case .unknown where !state.candidates.contains(where: state.isNewest): return nil
        case .unknown:
            let cause = "\(state.binding.node) does not answer. Elsewhere there is \(self.list(state))"
            let steps = self.steps(toHearFrom: [state.binding.node], about: state)
            return Finding(.volumeWaiting, waiting, cause: cause, steps: steps)
        case .undecided, .missing:
            let cause =
                "\(state.binding.node) has no live copy of generation \(state.newest). There is \(self.list(state))"
            return Finding(.volumeOutdated, waiting, cause: cause, steps: self.steps(toChooseFor: state))
        }
    }

    private func steps(toHearFrom nodes: [String], about state: LocalVolumeState) -> [RemedyStep] {
        let recovery = state.candidates.prefix(1).map { self.recovery(of: $0).only(if: .machineLost) }
        return nodes.map { RemedyStep(action: .restoreMachine, node: $0) } + recovery
    }

    private func steps(toChooseFor state: LocalVolumeState) -> [RemedyStep] {
        let best = state.candidates.first
        if let best, state.isNewest(best) { return [self.recovery(of: best)] }
        if let other = state.foreignCopies.first(where: { $0.copy.hasData && $0.copy.generation == state.newest }) {
            guard other.copy.owner.claim == state.binding.owner?.claim else {
                let text = "\(other.name) is the newest, and was last given to the claim \(other.copy.owner.claim)"
                return [.manual("\(text); to revive it for that, first delete this claim and its PersistentVolume")]
            }
            let doubt = "\(other.name) was last given to another namespace of that name"
            return [.manual("\(doubt); if it has this claim's data, run `\(self.recovery(of: other).command ?? "")`")]
        }
        // Nothing but the record is known to be wrong with such a copy.
        if let live = state.live, live.generation == VolumeCopy.unknownGeneration {
            return [self.recovery(of: PlacedCopy(live, on: state.binding.node))]
        }
        let departures = state.copies.filter { $0.copy.nextGeneration == state.newest }
        let node = departures.compactMap(\.copy.destination).first ?? state.binding.node
        let last = best.map(self.recovery(of:)) ?? .restoreOfVolumes(on: node, seenFrom: self.options)
        return [.restoreVolumeDisk(of: node, seenFrom: self.options), last.only(if: .dataLost)]
    }

    private func list(_ state: LocalVolumeState) -> String {
        (state.copies + state.foreignCopies).map(self.describe).joined(separator: " and ")
    }

    private static func finding(for pod: CoreV1.Pod, whoseVolumeIsOn node: String) -> Finding {
        let what =
            "the pod \(ObjectKey(pod.metadata)) waits on \(pod.spec.nodeName), but its volume has moved to \(node)"
        return Finding(.volumeWaiting, what, remedy: "delete the pod, and make it again without naming a node")
    }

    // MARK: Copies without a PersistentVolume

    /// - Parameter claim: the PVC that has the name of the copy's owner; nil if there is none.
    private func finding(
        forUnbound placed: PlacedCopy,
        claim: CoreV1.PersistentVolumeClaim?,
        _ client: KubernetesClient
    )
        async throws -> Finding?
    {
        let standing = self.standing(of: placed)
        // Without a record, it is a clone that is being made, or what is left of an erased volume.
        guard [.kept, .stray].contains(standing), placed.copy.generation != VolumeCopy.unknownGeneration else {
            return nil
        }
        if let claim, claim.awaits(volume: placed.copy.volume), try await Self.isOwner(claim, of: placed.copy, client) {
            let start = standing == .kept ? claim.metadata.creationTimestamp.seconds : placed.copy.changed
            return self.isRecent(start) ? nil : self.finding(forAwaited: placed)
        }
        // The PersistentVolumes were listed before the claims.
        let isJustBound = claim?.spec.volumeName == placed.copy.volume && self.isRecent(placed.copy.changed)
        return standing == .stray && !isJustBound ? self.finding(forStray: placed) : nil
    }

    private func isRecent(_ seconds: Int64) -> Bool {
        self.now.plus(-max(seconds, 0)).magnitude <= Self.provisioningSeconds
    }

    /// Any claim can ask for a deleted volume, also that of another tenant in a namespace of the same name.
    private static func isOwner(_ claim: CoreV1.PersistentVolumeClaim, of copy: VolumeCopy, _ client: KubernetesClient)
        async throws -> Bool
    {
        let namespace = try await client.get(CoreV1.Namespace.self, name: claim.metadata.namespace)
        return copy.owner.admits(VolumeOwner(claim: "\(ObjectKey(claim.metadata))", tenant: namespace.firstUID))
    }

    private func finding(forAwaited placed: PlacedCopy) -> Finding {
        let risk = placed.copy.place == .kept ? ", which are still erased after the history's retention" : ""
        var recovery = self.recovery(of: placed)
        recovery.text = "`kubectl describe pvc` says what it waits for; `\(recovery.command ?? "")` binds it at once"
        return Finding(
            .volumeWaiting,
            "the claim \(placed.copy.owner.claim) is not bound to its data\(risk)",
            cause: "they are \(self.describe(placed))",
            steps: [recovery]
        )
    }

    /// Returns the finding for a copy that the API does not know, and whose deletion no node has seen.
    private func finding(forStray placed: PlacedCopy) -> Finding {
        let claim = placed.copy.owner.claim.nonEmpty.map { " of the claim \($0)" } ?? ""
        let erasure = self.erasure(of: placed)
        let what = "\(placed.node) has data\(claim) that no PersistentVolume names"
        let cause =
            placed.copy.place == .restored
            ? "they come from a backup, and their PersistentVolume is gone"
            : "they were made after the backup that was restored, or their PersistentVolume was deleted"
        var recovery = self.recovery(of: placed)
        guard !self.volumes.values.contains(where: { $0.claim == placed.copy.owner.claim }) else {
            let remedy =
                "to give the claim these data instead, scale its workload to zero, save what you need from it, "
                + "delete it, and run `\(recovery.command ?? "")`; if you do not need them, `\(erasure.command ?? "")`"
            let loss = "The claim now has another volume, which lacks them"
            return Finding(.volumeStray, what, cause: "\(cause). \(loss)", remedy: remedy)
        }
        recovery.text =
            "`\(recovery.command ?? "")` brings them back; if you do not need them, `\(erasure.command ?? "")`"
        return Finding(
            .volumeStray,
            what,
            cause: cause,
            steps: [claim.isEmpty ? .manual(recovery.text ?? "") : recovery]
        )
    }
}

extension Finding {
    /// Makes the finding about claims whose node has no copy of their volumes.
    init(missing claims: [String], on node: String, seenFrom options: ClusterOptions) {
        let subject = node == options.nodeName ? "this node" : "the node \(node)"
        self.init(
            .volumeMissing,
            "\(subject) has no data for the claim\(claims.count == 1 ? "" : "s") \(claims.abridged)",
            cause: "their disk is not mounted, or their files were removed",
            steps: [
                .restoreVolumeDisk(of: node, seenFrom: options),
                RemedyStep.restoreOfVolumes(on: node, seenFrom: options).only(if: .dataLost),
            ]
        )
    }
}

extension CoreV1.PersistentVolume {
    /// The command that keeps the volume when its claim is deleted.
    package var retainingCommand: String {
        "kubectl patch pv \(self.metadata.name) -p 'spec: {persistentVolumeReclaimPolicy: Retain}'"
    }
}

extension RemedyStep {
    /// Another node's data directory is unknown, so the path for programs is the default one, and people get none.
    fileprivate static func restoreVolumeDisk(of node: String, seenFrom options: ClusterOptions) -> RemedyStep {
        guard node != options.nodeName else {
            return RemedyStep(action: .restoreDisk, path: ClusterLayout(options).volumes)
        }
        let path = ClusterLayout.volumes(in: NodeSettings.defaults.dataDirectory)
        return RemedyStep(
            action: .restoreDisk,
            node: node,
            path: path,
            text: "bring back the disk of the volumes on \(node)"
        )
    }

    fileprivate static func restoreOfVolumes(on node: String, seenFrom options: ClusterOptions) -> RemedyStep {
        let placement = NodePlacement(options)
        let directory = node == options.nodeName ? placement.commandDirectory : placement.othersCommandDirectory
        let command = RemedyStep.martlet(.restore(), in: directory).command ?? ""
        return .manual(
            "run `\(command)` on their node, with the last backup that has them; \(command: .verifyBackup) says what a "
                + "backup holds"
        )
    }
}
