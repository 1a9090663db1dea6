/// The fields in which two states of a value differ: one tree for all kinds of change, so that one walk finds them.
struct FieldChanges {
    struct Kinds: OptionSet {
        let rawValue: Int
        static let added = Kinds(rawValue: 1)
        static let modified = Kinds(rawValue: 2)
        static let removed = Kinds(rawValue: 4)
    }

    /// The changes to the value itself; empty if only its children changed. It has more than one kind if a list element
    /// turned into several with the same keys, or the reverse.
    var kinds: Kinds = []
    /// The changes inside the value, sorted by path element.
    var inside: [(element: FieldPathElement, changes: FieldChanges)] = []

    private var isEmpty: Bool { self.kinds.isEmpty && self.inside.isEmpty }

    /// The paths of one kind of change.
    func set(_ kind: Kinds) -> FieldSet {
        FieldSet(
            self.inside.map { element, changes in
                FieldSet.Node(element, isMember: changes.kinds.contains(kind), children: changes.set(kind))
            }
        )
    }

    /// Compares two states of a value, of which one may not be there.
    static func between<Tree: OwnershipTree>(_ old: Tree?, _ new: Tree?) -> FieldChanges {
        guard let some = new ?? old else { return FieldChanges() }
        // Most of an object is the same before and after a write.
        if let old, let new, old.isEqual(to: new) { return FieldChanges() }
        var changes = FieldChanges()
        switch some.structure {
        case .whole: changes.kinds = .modified
        case .members, .free:
            let (before, after) = (old?.members ?? [], new?.members ?? [])
            if before.isEmpty, after.isEmpty {
                changes.kinds = .modified
            } else {
                changes.inside = Self.inside(before, after)
            }
        case .set, .keyed:
            let (before, after) = (old?.elements ?? [], new?.elements ?? [])
            if before.isEmpty, after.isEmpty {
                changes.kinds = .modified
            } else if let inside = Self.inside(some, before: before, after: after) {
                changes.inside = inside
            } else {
                changes.kinds = .modified
            }
        }
        if old == nil { changes.kinds = .added }
        if new == nil { changes.kinds = .removed }
        return changes
    }

    /// Walks the sorted members of both at once.
    private static func inside<Tree: OwnershipTree>(
        _ before: [OwnershipMember<Tree>],
        _ after: [OwnershipMember<Tree>]
    ) -> [(element: FieldPathElement, changes: FieldChanges)] {
        var found: [(element: FieldPathElement, changes: FieldChanges)] = []
        func note(_ name: String, old: Tree?, new: Tree?) {
            let changes = Self.between(old, new)
            if !changes.isEmpty { found.append((.member(name), changes)) }
        }
        var (o, n) = (0, 0)
        while o < before.count || n < after.count {
            if o < before.count, n < after.count, before[o].name == after[n].name {
                note(before[o].name, old: before[o].value, new: after[n].value)
                (o, n) = (o + 1, n + 1)
            } else if n == after.count || (o < before.count && before[o].name < after[n].name) {
                note(before[o].name, old: before[o].value, new: nil)
                o += 1
            } else {
                note(after[n].name, old: nil, new: after[n].value)
                n += 1
            }
        }
        return found
    }

    /// Compares lists element by element; nil where elements cannot be told apart at all. Elements with the same keys
    /// are compared as one.
    private static func inside<Tree: OwnershipTree>(
        _ list: Tree,
        before: [Tree],
        after: [Tree]
    ) -> [(element: FieldPathElement, changes: FieldChanges)]? {
        guard let oldSteps = list.steps(to: before), let newSteps = list.steps(to: after) else { return nil }
        let oldBySteps = Dictionary(grouping: before.indices, by: { oldSteps[$0] })
        let newBySteps = Dictionary(grouping: after.indices, by: { newSteps[$0] })
        var found: [(element: FieldPathElement, changes: FieldChanges)] = []
        for step in Set(oldSteps).union(newSteps).sorted() {
            let (old, new) = (oldBySteps[step] ?? [], newBySteps[step] ?? [])
            let changes = Self.between(old.map { before[$0] }, new.map { after[$0] })
            if !changes.isEmpty { found.append((step, changes)) }
        }
        return found
    }

    /// Compares the old and new list elements that share the same keys. Duplicates are compared as a whole, not field
    /// by field.
    private static func between<Tree: OwnershipTree>(_ before: [Tree], _ after: [Tree]) -> FieldChanges {
        var changes = FieldChanges()
        switch (before.count, after.count) {
        case (...1, ...1): changes = Self.between(before.first, after.first)
        case (2..., 2...):
            let isSame = before.count == after.count && zip(before, after).allSatisfy { $0.isEqual(to: $1) }
            if !isSame { changes.kinds = .modified }
        case (2..., _):
            if let new = after.first { changes = Self.between(nil, new) }
            changes.kinds.insert(.removed)
        default:
            if let old = before.first { changes = Self.between(old, nil) }
            changes.kinds.insert(.added)
        }
        return changes
    }
}
