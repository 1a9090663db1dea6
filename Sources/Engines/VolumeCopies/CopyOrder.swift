internal import Core

/// A request to a node to change one of its copies. It was decided on an earlier look at the node, so it names the
/// generation that it expects.
package struct CopyOrder: Codable, Hashable, Sendable {
    /// The change that is asked for.
    package enum Action: Codable, Hashable, Sendable {
        /// Makes the copy the live one, which the node must not have yet.
        case activate(generation: Int64)
        /// The same by a person's choice: the live copy is set aside for it.
        case recover(generation: Int64)
        /// Moves the copy to a `replaced` place, from which only a person erases it.
        case setAside
        /// Withdraws the choice of a restored copy.
        case unchoose
        /// Keeps the live copy of a deleted volume.
        case keep
        /// Keeps pods from the live copy, so that it can be copied.
        case seal
        /// Gives a sealed copy up for the one that has arrived on another node. A move takes effect with this.
        case depart(node: String)
        /// Erases the data of a copy that has moved away, but not its record.
        case eraseData
        case erase

        private enum CodingKeys: String, CodingKey {
            case activate, setAside, unchoose, keep, seal, depart, eraseData, erase
            // Orders go to nodes of other releases, which know this key.
            case recover = "revive"
        }
    }

    package var volume: String
    package var place: CopyPlace
    package var generation: Int64
    package var action: Action
    /// The owner that a recovered copy gets; nil to leave it as it is.
    package var owner: VolumeOwner?

    /// Makes the order for a copy as it was seen.
    package init(_ action: Action, for copy: VolumeCopy) {
        self.volume = copy.volume
        self.place = copy.place
        self.generation = copy.generation
        self.action = action
    }

    /// Returns the changes to the disk that carry the order out. They may be interrupted after any one.
    /// - Parameters:
    ///   - copies: the node's copies of the volume.
    ///   - now: seconds since the epoch.
    package func changes(to copies: [VolumeCopy], now: Int64) throws(CopyError) -> [CopyChange] {
        guard var copy = copies[self.place], copy.generation == self.generation else { throw .changed }
        let plan = Plan(copies: copies, now: now)
        guard !copy.isInUse || (copy.isSealed && self.action.isPartOfMove) else { throw .inUse }
        switch self.action {
        case .activate(let generation):
            guard copy.place == .live || copies[.live] == nil else { throw .changed }
            if copy.place == .restored { copy.isStandIn = !copy.isChosen }
            return try plan.activating(copy, as: generation)
        case .recover(let generation):
            guard copies[.live]?.isInUse != true else { throw .inUse }
            copy.isStandIn = false
            return try (copy.place == .live ? [] : plan.vacating(.live)) + plan.activating(copy, as: generation)
        case .setAside: return plan.vacating(copy.place)
        case .unchoose:
            copy.isChosen = false
            return [.write(copy)]
        case .keep:
            guard copy.place == .live else { throw .changed }
            return plan.vacating(.kept) + plan.moving(copy, to: .kept)
        case .seal:
            guard copy.place == .live else { throw .changed }
            return copy.isSealed ? [] : [.seal]
        case .depart(let node):
            guard copy.place == .live, copy.isSealed else { throw .changed }
            copy.destination = node
            return plan.vacating(.moved) + plan.moving(copy, to: .moved)
        case .eraseData:
            guard copy.place == .moved else { throw .changed }
            return [.eraseData]
        case .erase: return [.erase(copy.place)]
        }
    }
}

extension CopyOrder.Action {
    /// True for the actions that only `martlet volume move` asks for.
    package var isPartOfMove: Bool {
        switch self {
        case .seal, .depart: true
        case .activate, .recover, .setAside, .unchoose, .keep, .eraseData, .erase: false
        }
    }
}

extension [VolumeCopy] {
    /// Returns the changes that make room for a copy from a backup, which is then put at the place `restored`.
    /// - Parameter isChosen: true if it replaces the node's data. Otherwise the node must have none: see `hasOwnData`.
    package func changesBeforeRestore(isChosen: Bool, now: Int64) -> [CopyChange] {
        guard isChosen else { return [] }
        var plan = Plan(copies: self, now: now)
        var changes: [CopyChange] = []
        for place in [CopyPlace.restored, .kept, .live] {
            changes += plan.vacating(place)
            plan.now = plan.freeNumber.plus(1)
        }
        return changes
    }

    /// Returns the changes that make room for the copy of a move, which is then put at the place `arrived`.
    package func changesBeforeArrival(of generation: Int64, now: Int64) -> [CopyChange] {
        // An earlier attempt of the same move has left the same rows.
        guard self[.arrived]?.generation != generation else { return [.erase(.arrived)] }
        return Plan(copies: self, now: now).vacating(.arrived)
    }

    /// False while a move from this node is unfinished. The volume is then deleted on its new node, once it is there.
    package var mayBeDeleted: Bool { self[.live] != nil || self[.moved]?.hasData != true }

    /// True if a node has data of the volume that a restore leaves alone, unless it is told to replace them.
    package var hasOwnData: Bool { self.contains { [.live, .kept, .restored].contains($0.place) } }
}

/// The steps of which orders consist.
private struct Plan {
    let copies: [VolumeCopy]
    var now: Int64

    var freeNumber: Int64 {
        self.copies.reduce(self.now) { number, copy in
            guard case .replaced(let taken) = copy.place else { return number }
            return max(number, taken.plus(1))
        }
    }

    /// The record comes first, so that a copy never stands at a place with the record of another.
    func moving(_ copy: VolumeCopy, to place: CopyPlace) -> [CopyChange] {
        var copy = copy
        copy.changed = self.now
        copy.isChosen = false
        return [.write(copy)] + (place == copy.place ? [] : [.rename(copy.place, to: place)])
    }

    func vacating(_ place: CopyPlace) -> [CopyChange] {
        guard let copy = self.copies[place] else { return [] }
        return copy.hasData ? self.moving(copy, to: .replaced(self.freeNumber)) : [.erase(place)]
    }

    func activating(_ copy: VolumeCopy, as generation: Int64) throws(CopyError) -> [CopyChange] {
        guard copy.hasData, generation >= copy.generation else { throw .changed }
        var copy = copy
        copy.generation = generation
        let obsolete = self.copies[.moved]?.hasData == false ? [CopyChange.erase(.moved)] : []
        // The seal goes last, so that no pod writes to a generation of which another node may have a copy.
        return self.moving(copy, to: .live) + [.unseal] + obsolete
    }
}
