/// The fields in which two states of a value differ. One walk finds all kinds of change.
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
    /// The changes inside the value, in any order.
    private(set) var added: [FieldSet.Node] = []
    private(set) var modified: [FieldSet.Node] = []
    private(set) var removed: [FieldSet.Node] = []

    /// Notes the changes of a value inside this one.
    private mutating func note(_ inner: FieldChanges, at element: FieldPathElement) {
        func add(_ kind: Kinds, _ inside: [FieldSet.Node], to nodes: inout [FieldSet.Node]) {
            let isMember = inner.kinds.contains(kind)
            guard isMember || !inside.isEmpty else { return }
            if nodes.isEmpty { nodes.reserveCapacity(4) }
            nodes.append(FieldSet.Node(element, isMember: isMember, children: FieldSet(inside)))
        }
        add(.added, inner.added, to: &self.added)
        add(.modified, inner.modified, to: &self.modified)
        add(.removed, inner.removed, to: &self.removed)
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
            let before = old?.members ?? []
            let after = new?.members ?? []
            if before.isEmpty, after.isEmpty {
                changes.kinds = .modified
            } else {
                changes = Self.inside(before, after)
            }
        case .set, .keyed:
            let before = old?.elements ?? []
            let after = new?.elements ?? []
            if before.isEmpty, after.isEmpty {
                changes.kinds = .modified
            } else if let inside = Self.inside(some, before: before, after: after) {
                changes = inside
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
    ) -> FieldChanges {
        var found = FieldChanges()
        func note(_ name: String, old: Tree?, new: Tree?) {
            found.note(Self.between(old, new), at: .member(name))
        }
        var o = 0
        var n = 0
        while o < before.count || n < after.count {
            if o < before.count, n < after.count, before[o].name == after[n].name {
                note(before[o].name, old: before[o].value, new: after[n].value)
                o = o + 1
                n = n + 1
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
    ) -> FieldChanges? {
        guard let oldSteps = list.steps(to: before), let newSteps = list.steps(to: after) else { return nil }
        var found = FieldChanges()
        let steps = newSteps.isEmpty ? oldSteps : newSteps
        if before.isEmpty || after.isEmpty || oldSteps == newSteps, steps.areDistinct {
            for (index, step) in steps.enumerated() {
                found.note(
                    Self.between(before.isEmpty ? nil : before[index], after.isEmpty ? nil : after[index]),
                    at: step
                )
            }
            return found
        }
        let oldBySteps = Dictionary(grouping: before.indices, by: { oldSteps[$0] })
        let newBySteps = Dictionary(grouping: after.indices, by: { newSteps[$0] })
        for step in Set(oldSteps).union(newSteps).sorted() {
            let old = oldBySteps[step] ?? []
            let new = newBySteps[step] ?? []
            let changes = Self.between(old.map { before[$0] }, new.map { after[$0] })
            found.note(changes, at: step)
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
