import VolumeCopies

/// One volume in a small cluster, with all that people, pods, the reconciler and failures can do to it.
///
/// The decisions are those of the product. The world adds what the product cannot see: the rows in each copy.
struct VolumeWorld: Hashable {
    /// A copy with its content.
    struct Stored: Hashable {
        var copy: VolumeCopy
        /// The number of the last row. Rows are numbered in the order in which they were written, on whichever node.
        var rows: Int
        /// True if a person has confirmed going back from these rows.
        var isGivenUp = false
    }

    struct Backup: Hashable {
        var binding: VolumeBinding?
        var live: [Int: Stored]
    }

    enum Event: Hashable {
        /// A pod mounts the volume on the node of its PersistentVolume, and writes a row.
        case write
        case endPod(node: Int)
        case deleteClaim, reclaim, undo
        /// A node erases its kept copy, for its age or for room.
        case expire(node: Int)
        case seal, copy(to: Int), depart, killMove
        case backUp, restoreStore
        case restoreVolume(node: Int, isChosen: Bool)
        case recover(node: Int, place: CopyPlace)
        case loseDisk(node: Int), disconnect(node: Int), reconnect
        /// The reconciler asks the nodes, and decides. Anything may happen before it takes the step.
        case decide
        case step
        /// The node loses its power after so many changes to its disk.
        case cutStep(after: Int)
        /// The reconciler takes steps until none is left.
        case settle
    }

    struct Violation: Error {
        let rule: String
    }

    var binding: VolumeBinding? = VolumeBinding(node: "0")
    var disks: [[Stored]]
    var silentNode: Int?
    var backup: Backup?
    /// The node that `mctl undo` asks: the last one of the deleted claim. A restore ends the history.
    var undoNode: Int?
    /// The sealed copy of a running move, and the node to which it has been copied.
    var move: Move?
    var pending: VolumeDecision.Step?

    struct Move: Hashable {
        var source: Int
        var copy: VolumeCopy
        var target: Int?
    }

    init(nodeCount: Int) {
        self.disks = Array(repeating: [], count: nodeCount)
        self.disks[0] = [Stored(copy: VolumeCopy(volume: "v", place: .live, generation: 1), rows: 0)]
    }

    private var home: Int? { self.binding.flatMap { Int($0.node) } }
    private var all: [Stored] { self.disks.flatMap(\.self) }

    private func copies(on node: Int) -> [VolumeCopy] { self.disks[node].map(\.copy) }

    var state: LocalVolumeState? {
        let answering = self.disks.indices.filter { $0 != self.silentNode }
        let copies = answering.flatMap { node in self.copies(on: node).map { PlacedCopy($0, on: "\(node)") } }
        let silent = self.silentNode.map { ["\($0)"] } ?? []
        return self.binding.map { LocalVolumeState(binding: $0, copies: copies, silentNodes: silent) }
    }

    var events: [Event] {
        var events: [Event] = [
            .write, .deleteClaim, .reclaim, .undo, .seal, .depart, .killMove, .backUp, .restoreStore, .reconnect,
            .decide, .step, .cutStep(after: 1), .cutStep(after: 2), .cutStep(after: 3), .settle,
        ]
        for node in self.disks.indices {
            events += [.endPod(node: node), .expire(node: node), .copy(to: node), .loseDisk(node: node)]
            events += [.disconnect(node: node)] + [false, true].map { .restoreVolume(node: node, isChosen: $0) }
            events += self.copies(on: node).map { .recover(node: node, place: $0.place) }
        }
        return events
    }

    /// Lets an event happen. One that is impossible changes nothing.
    mutating func apply(_ event: Event) throws(Violation) {
        let before = self
        switch event {
        case .write: try self.write()
        case .endPod(let node): self.change(.live, on: node) { $0.copy.isInUse = $0.copy.isSealed && $0.copy.isInUse }
        case .deleteClaim: self.binding?.isReclaimed = true
        case .reclaim: self.reclaim()
        case .undo: self.undo()
        case .expire(let node): self.expire(on: node)
        case .seal: self.seal()
        case .copy(let node): self.copy(to: node)
        case .depart: self.depart()
        case .killMove: self.endMove()
        case .backUp: self.backUp()
        case .restoreStore: self.restoreStore()
        case .restoreVolume(let node, let isChosen): self.restoreVolume(on: node, isChosen: isChosen)
        case .recover(let node, let place): self.recover(place, on: node)
        case .loseDisk(let node): self.loseDisk(of: node)
        case .disconnect(let node): self.silentNode = self.silentNode ?? node
        case .reconnect: self.silentNode = nil
        case .decide: self.pending = self.state?.decide().step
        case .step: self.takeStep()
        case .cutStep(let count): self.takeStep(changesMax: count)
        case .settle: try self.settle()
        }
        if self.binding != before.binding { self.pending = self.pending.flatMap(Self.ifOrder) }
        try self.checkErasure(since: before, by: event)
    }

    /// A write of the PersistentVolume has its resource version as a precondition.
    private static func ifOrder(_ step: VolumeDecision.Step) -> VolumeDecision.Step? {
        if case .order = step { step } else { nil }
    }

    // MARK: The rules

    private var newestRows: Int? { self.all.filter { $0.copy.hasData && !$0.isGivenUp }.map(\.rows).max() }

    private mutating func write() throws(Violation) {
        guard let binding, !binding.isReclaimed, let home, home != self.silentNode,
            let live = self.disks[home].first(where: { $0.copy.place == .live }),
            VolumeBinding.mayMount(live.copy, generation: binding.generation)
        else { return }
        guard live.rows >= self.newestRows ?? 0 else { throw Violation(rule: "a pod gets old rows") }
        let next = (self.all.map(\.rows) + (self.backup?.live.values.map(\.rows) ?? [])).reduce(0, max) + 1
        self.change(.live, on: home) {
            $0.copy.isInUse = true
            $0.rows = next
            $0.isGivenUp = false
        }
    }

    /// No rows are erased unless a copy has the same or later ones, or the volume's deletion has been seen.
    private func checkErasure(since before: VolumeWorld, by event: Event) throws(Violation) {
        if case .loseDisk = event { return }
        if case .expire = event, VolumeBinding.mayErase(before.binding) { return }
        let newest = [before, self].map { $0.all.filter(\.copy.hasData).map(\.rows).max() ?? -1 }
        guard newest[1] >= newest[0] else { throw Violation(rule: "the newest rows are erased") }
    }

    /// The reconciler comes to rest, and then pods get the volume exactly if its condition says so.
    private mutating func settle() throws(Violation) {
        for _ in 0..<20 {
            guard let state else { return }
            let decision = state.decide()
            guard decision.step != nil else { return try Self.check(decision.condition, of: state) }
            self.pending = decision.step
            self.takeStep()
        }
        throw Violation(rule: "the reconciler does not come to rest")
    }

    private static func check(_ condition: VolumeDecision.Condition, of state: LocalVolumeState) throws(Violation) {
        let mounts = state.live.map { VolumeBinding.mayMount($0, generation: state.binding.generation) } ?? false
        switch condition {
        case .ready, .forked: if mounts { return }
        case .moving, .unconfirmed, .undecided, .missing: if !mounts { return }
        case .unknown: return
        case .settling: break
        }
        throw Violation(rule: "the condition \(condition) is not true")
    }

    // MARK: Deletion

    private mutating func reclaim() {
        guard self.binding?.isReclaimed == true, let home, self.copies(on: home).mayBeDeleted else { return }
        if let live = self.copies(on: home)[.live] {
            guard self.order(.keep, for: live, on: home) else { return }
        }
        self.binding = nil
        self.undoNode = home
    }

    private mutating func undo() {
        guard self.binding == nil, let node = self.undoNode, let kept = self.copies(on: node)[.kept],
            self.order(.activate(generation: kept.nextGeneration), for: kept, on: node)
        else { return }
        self.binding = VolumeBinding(node: "\(node)", generation: kept.nextGeneration)
    }

    private mutating func expire(on node: Int) {
        guard let kept = self.copies(on: node)[.kept], VolumeBinding.mayErase(self.binding) else { return }
        self.order(.erase, for: kept, on: node)
    }

    // MARK: Moving

    private mutating func seal() {
        guard self.move == nil, let state, state.mayMove, let home, let live = state.live,
            self.order(.seal, for: live, on: home)
        else { return }
        self.change(.live, on: home) { $0.copy.isInUse = true }
        self.move = Move(source: home, copy: live)
    }

    private mutating func copy(to node: Int) {
        guard let move, move.target == nil, node != move.source, self.silentNode == nil,
            var stored = self.disks[move.source].first(where: { $0.copy.place == .live && $0.copy.isSealed })
        else { return }
        stored.copy = VolumeCopy(volume: "v", place: .arrived, generation: stored.copy.nextGeneration)
        self.apply(self.copies(on: node).changesBeforeArrival(of: stored.copy.generation, now: 0), on: node)
        self.disks[node].append(stored)
        self.move?.target = node
    }

    private mutating func depart() {
        guard let move, let target = move.target else { return }
        self.order(.depart(node: "\(target)"), for: move.copy, on: move.source)
        self.endMove()
    }

    private mutating func endMove() {
        guard let move = self.move.take() else { return }
        self.change(.live, on: move.source) { $0.copy.isInUse = $0.copy.isInUse && !$0.copy.isSealed }
    }

    // MARK: Backups

    private mutating func backUp() {
        guard self.backup == nil else { return }
        var backup = Backup(binding: self.binding, live: [:])
        for node in self.disks.indices { backup.live[node] = self.disks[node].first { $0.copy.place == .live } }
        self.backup = backup
    }

    private mutating func restoreStore() {
        guard let backup else { return }
        self.binding = backup.binding
        self.undoNode = nil
        self.pending = nil
    }

    private mutating func restoreVolume(on node: Int, isChosen: Bool) {
        guard var saved = self.backup?.live[node], isChosen || !self.copies(on: node).hasOwnData else { return }
        saved.copy = VolumeCopy(volume: "v", place: .restored, generation: saved.copy.generation)
        saved.copy.isChosen = isChosen
        if isChosen { self.giveUpAll() }
        self.apply(self.copies(on: node).changesBeforeRestore(isChosen: isChosen, now: 0), on: node)
        saved.isGivenUp = true
        self.disks[node].append(saved)
    }

    private mutating func recover(_ place: CopyPlace, on node: Int) {
        guard self.silentNode != node, let copy = self.copies(on: node)[place], copy.hasData,
            !self.all.contains(where: \.copy.isInUse)
        else { return }
        self.binding = self.binding ?? VolumeBinding(node: "\(node)")
        self.binding = self.state?.binding(recovering: PlacedCopy(copy, on: "\(node)"))
        self.giveUpAll()
    }

    private mutating func giveUpAll() {
        for node in self.disks.indices {
            for index in self.disks[node].indices { self.disks[node][index].isGivenUp = true }
        }
    }

    // MARK: Steps and disks

    /// An erasure that was decided before counts as done before: no design keeps a last copy from being lost.
    private mutating func loseDisk(of node: Int) {
        self.disks[node] = []
        guard case .order(let order, _) = self.pending, [.erase, .eraseData].contains(order.action) else { return }
        self.pending = nil
    }

    private mutating func takeStep(changesMax: Int = .max) {
        switch self.pending.take() {
        case .write(let binding): self.binding = binding
        case .order(let order, let node): Int(node).map { _ = self.carryOut(order, on: $0, changesMax: changesMax) }
        case nil: break
        }
    }

    @discardableResult
    private mutating func order(_ action: CopyOrder.Action, for copy: VolumeCopy, on node: Int) -> Bool {
        self.carryOut(CopyOrder(action, for: copy), on: node, changesMax: .max)
    }

    private mutating func carryOut(_ order: CopyOrder, on node: Int, changesMax: Int) -> Bool {
        guard node != self.silentNode, let changes = try? order.changes(to: self.copies(on: node), now: 0) else {
            return false
        }
        self.apply(Array(changes.prefix(changesMax)), on: node)
        return true
    }

    private mutating func apply(_ changes: [CopyChange], on node: Int) {
        for change in changes {
            switch change {
            case .write(let copy):
                self.change(copy.place, on: node) {
                    $0.copy.generation = copy.generation
                    $0.copy.destination = copy.destination
                    $0.copy.isChosen = copy.isChosen
                    $0.copy.isStandIn = copy.isStandIn
                }
            case .rename(let source, let target):
                precondition(self.copies(on: node)[target] == nil, "a rename has a free target")
                self.change(source, on: node) {
                    $0.copy.place = target
                    $0.copy.isInUse = false
                }
            case .seal: self.change(.live, on: node) { $0.copy.isSealed = true }
            case .unseal: self.change(.live, on: node) { $0.copy.isSealed = false }
            case .eraseData: self.change(.moved, on: node) { $0.copy.hasData = false }
            case .erase(let place): self.disks[node].removeAll { $0.copy.place == place }
            }
        }
    }

    private mutating func change(_ place: CopyPlace, on node: Int, _ change: (inout Stored) -> Void) {
        guard let index = self.disks[node].firstIndex(where: { $0.copy.place == place }) else { return }
        change(&self.disks[node][index])
    }
}
