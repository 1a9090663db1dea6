internal import Core

/// All that is known of one volume: its PersistentVolume, and its copies on all nodes. It decides which copy pods get.
///
/// Each decision is one step, after which the nodes are asked again. So any step may fail or be interrupted, and the
/// store may go back to a backup between any two.
package struct LocalVolumeState: Hashable, Sendable {
    private static let leap: Int64 = 100

    package var binding: VolumeBinding
    package var copies: [PlacedCopy]
    /// The copies on other nodes that have another owner than a recovered volume. None of them is used or changed, but
    /// no older copy takes its place either: a person may have handed the volume on since the store's backup.
    package var foreignCopies: [PlacedCopy]
    /// The nodes of the cluster whose copies are unknown.
    package var silentNodes: [String]

    /// Puts together what the API and the nodes have said.
    package init(binding: VolumeBinding, copies: [PlacedCopy], silentNodes: [String]) {
        self.binding = binding
        // A copy with a damaged record has no owner, and never becomes live by itself.
        func isForeign(_ placed: PlacedCopy) -> Bool {
            placed.node != binding.node && placed.copy.generation != VolumeCopy.unknownGeneration
                && binding.owner.map(placed.copy.owner.admits) == false
        }
        self.copies = copies.filter { !isForeign($0) }
        self.foreignCopies = copies.filter(isForeign)
        self.silentNodes = silentNodes
    }

    /// The live copy on the node of the PersistentVolume.
    package var live: VolumeCopy? { self.own[.live] }

    /// The newest generation that has been live, or that a move has promised.
    package var newest: Int64 {
        (self.copies + self.foreignCopies).map(self.provenGeneration).reduce(self.binding.generation, max)
    }

    /// True if the live copy is the right one to take to another node.
    package var mayMove: Bool { self.binding.wish == nil && self.live?.generation == self.newest }

    /// True while the deletion of the volume waits for the end of a move.
    package var isDeletionBlocked: Bool { self.binding.isReclaimed && !self.own.mayBeDeleted }

    private var own: [VolumeCopy] { self.copies(on: self.binding.node) }

    private func copies(on node: String) -> [VolumeCopy] { self.copies.filter { $0.node == node }.map(\.copy) }

    /// Returns the condition, and the next step.
    package func decide() -> VolumeDecision {
        guard !self.silentNodes.contains(self.binding.node) else { return VolumeDecision(.unknown) }
        if let step = self.stepForWish() ?? self.stepForChoice() { return VolumeDecision(.settling, step) }
        if let live { return self.decide(live: live) }
        if let decision = self.followMove() { return decision }
        return self.binding.isReclaimed ? VolumeDecision(.unknown) : self.takeBack()
    }

    // MARK: Generations

    /// Returns the newest generation whose existence a copy shows.
    private func provenGeneration(_ placed: PlacedCopy) -> Int64 {
        switch placed.copy.place {
        case .moved: placed.copy.nextGeneration
        case .arrived where !self.hasTakenEffect(arrival: placed): placed.copy.generation.plus(-1)
        case .live, .kept, .arrived, .restored, .replaced: placed.copy.generation
        }
    }

    /// The copies that have data, with those first that are likely to have the newest rows.
    package var candidates: [PlacedCopy] {
        self.copies.filter(\.copy.hasData).sorted { self.rank($0) > self.rank($1) }
    }

    /// True if a copy is certain to have the newest rows of which anything is known.
    package func isNewest(_ placed: PlacedCopy) -> Bool {
        let rivals = self.candidates.filter { self.rank($0) >= self.rank(placed) }
        return self.rank(placed) == (self.newest, 1) && rivals == [placed]
    }

    /// Returns the generation of a copy's rows, and 0 for a backup, which is older than the rest of its generation.
    private func rank(_ placed: PlacedCopy) -> (generation: Int64, recency: Int) {
        let generation = placed.copy.place == .moved ? placed.copy.generation : self.provenGeneration(placed)
        return (generation, placed.copy.place == .restored ? 0 : 1)
    }

    /// True if the source of a move has given its copy up for this one.
    private func hasTakenEffect(arrival: PlacedCopy) -> Bool {
        self.copies.contains {
            $0.copy.place == .moved && $0.copy.destination == arrival.node
                && $0.copy.nextGeneration == arrival.copy.generation
        }
    }

    /// The generation for a copy that does not continue the live one. The leap keeps it above those on nodes and disks
    /// that are away now, and keeps other copies from being taken for its predecessors, and erased.
    private var leapingGeneration: Int64 {
        self.copies.map(\.copy.generation).reduce(self.newest, max).plus(Self.leap)
    }

    // MARK: A person's choice

    /// Returns the binding that asks for a copy to become the live one. Its generation keeps pods from all copies until
    /// that has happened, even from one that an order under way makes live.
    package func binding(recovering chosen: PlacedCopy) -> VolumeBinding {
        var binding = self.binding
        binding.node = chosen.node
        binding.generation = self.leapingGeneration.plus(1)
        binding.wish = VolumeBinding.Wish(chosen.copy)
        binding.owner = nil
        return binding
    }

    private func stepForWish() -> VolumeDecision.Step? {
        guard let wish = self.binding.wish else { return nil }
        // A wish that waited for a pod to end would take the volume back at a moment that nobody expects.
        guard let copy = self.own[wish.place], copy.generation == wish.generation, copy.hasData,
            self.live?.isInUse != true
        else { return self.write { $0.wish = nil } }
        return self.order(.recover(generation: self.leapingGeneration), for: copy)
    }

    private func stepForChoice() -> VolumeDecision.Step? {
        guard let chosen = self.copies.first(where: { $0.copy.isChosen }) else { return nil }
        guard chosen.node == self.binding.node, self.live == nil else { return Self.order(.unchoose, for: chosen) }
        return self.order(.activate(generation: self.leapingGeneration), for: chosen.copy)
    }

    // MARK: A live copy

    private func decide(live: VolumeCopy) -> VolumeDecision {
        let newest = self.newest
        // The node refuses to mount an older copy once the PersistentVolume has this number.
        let record = self.binding.generation < newest ? self.write { $0.generation = newest } : nil
        guard live.generation == newest else { return VolumeDecision(.undecided, record) }
        if live.isSealed {
            guard !live.isInUse else { return VolumeDecision(.moving) }
            return VolumeDecision(.settling, self.order(.activate(generation: live.nextGeneration), for: live))
        }
        let twin = self.copies.first { self.isTwin($0, of: live) }
        let cleanUp = self.copies.lazy.compactMap { self.cleanUp($0, beside: live) }.first
        return VolumeDecision(twin.map { .forked(other: $0) } ?? .ready, record ?? cleanUp)
    }

    /// True for another node's live copy, unless it is known to be superseded.
    private func isTwin(_ other: PlacedCopy, of live: VolumeCopy) -> Bool {
        guard other.node != self.binding.node, other.copy.place == .live else { return false }
        return live.isStandIn || (other.copy.generation == live.generation && !other.copy.isSealed)
    }

    /// Returns the step for a copy that the volume no longer needs. Data are erased only if the live copy is their
    /// direct successor.
    private func cleanUp(_ other: PlacedCopy, beside live: VolumeCopy) -> VolumeDecision.Step? {
        switch other.copy.place {
        case .live:
            let isSuperseded = other.node != self.binding.node && !self.isTwin(other, of: live)
            return isSuperseded && !other.copy.isInUse ? Self.order(.setAside, for: other) : nil
        case .moved:
            let hasArrived = other.copy.destination == self.binding.node && other.copy.nextGeneration == live.generation
            return hasArrived && other.copy.hasData ? Self.order(.eraseData, for: other) : nil
        case .arrived:
            return other.copy.generation == live.generation ? Self.order(.erase, for: other) : nil
        case .kept, .restored, .replaced: return nil
        }
    }

    // MARK: No live copy

    /// Finishes a move, or follows one that a restored store does not know. Only the volume's own node is believed
    /// about where it has gone, or any node could draw another's pods to itself.
    private func followMove() -> VolumeDecision? {
        guard let departed = self.own[.moved], let node = departed.destination,
            self.own.allSatisfy({ $0.generation <= departed.generation || $0.place == .arrived })
        else { return nil }
        guard !self.silentNodes.contains(node) else { return VolumeDecision(.unconfirmed(silentNodes: [node])) }
        let there = self.copies(on: node)
        if let arrived = there[.arrived], arrived.generation == departed.nextGeneration, there[.live] == nil,
            arrived.generation == self.newest
        {
            let activation = CopyOrder(.activate(generation: arrived.generation), for: arrived)
            return VolumeDecision(.settling, .order(activation, node: node))
        }
        let successors = [there[.live], there[.kept], there[.moved]].compactMap(\.self)
        guard let generation = successors.map(\.generation).max(),
            generation > max(departed.generation, VolumeCopy.unknownGeneration)
        else { return nil }
        let step = self.write {
            $0.node = node
            $0.generation = max($0.generation, generation)
        }
        return VolumeDecision(.settling, step)
    }

    /// Makes a kept or restored copy live, if no other one can have newer rows.
    private func takeBack() -> VolumeDecision {
        let newest = self.newest
        let rivals = self.copies.filter { $0.copy.hasData && self.provenGeneration($0) == newest }
        // A backup is never newer than another copy of its generation.
        let written = rivals.filter { $0.copy.place != .restored }
        if let kept = self.own[.kept], kept.generation == newest,
            written.allSatisfy({ $0.copy == kept || $0.copy.place == .arrived })
        {
            return VolumeDecision(.settling, self.order(.activate(generation: kept.nextGeneration), for: kept))
        }
        if let restored = self.own[.restored], restored.generation == newest, rivals.count == 1 {
            guard self.silentNodes.isEmpty else { return VolumeDecision(.unconfirmed(silentNodes: self.silentNodes)) }
            return VolumeDecision(.settling, self.order(.activate(generation: self.leapingGeneration), for: restored))
        }
        let hasData = (self.copies + self.foreignCopies).contains(where: \.copy.hasData)
        return VolumeDecision(hasData ? .undecided : .missing)
    }

    // MARK: Steps

    private func order(_ action: CopyOrder.Action, for copy: VolumeCopy) -> VolumeDecision.Step {
        Self.order(action, for: PlacedCopy(copy, on: self.binding.node))
    }

    private static func order(_ action: CopyOrder.Action, for placed: PlacedCopy) -> VolumeDecision.Step {
        .order(CopyOrder(action, for: placed.copy), node: placed.node)
    }

    private func write(_ change: (inout VolumeBinding) -> Void) -> VolumeDecision.Step {
        var binding = self.binding
        change(&binding)
        return .write(binding)
    }
}
