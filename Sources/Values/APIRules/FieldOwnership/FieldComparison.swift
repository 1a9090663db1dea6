/// The diff between two states of an object, as field sets.
package struct FieldComparison: Hashable, Sendable {
    package var added = FieldSet()
    package var modified = FieldSet()
    package var removed = FieldSet()

    package init() {}

    package var isSame: Bool { self.added.isEmpty && self.modified.isEmpty && self.removed.isEmpty }
    /// The fields added or modified in the newer state.
    package var changed: FieldSet { self.added.union(self.modified) }

    /// Compares two states of an object.
    package init<Tree: OwnershipTree>(from old: Tree, to new: Tree) {
        let changes = FieldChanges.between(old, new)
        self.added = FieldSet(changes.added)
        self.modified = FieldSet(changes.modified)
        self.removed = FieldSet(changes.removed)
    }

    /// The difference without some fields and what is inside of them.
    package func excluding(_ fields: FieldSet) -> FieldComparison {
        var rest = self
        rest.added = self.added.subtractingTrees(fields)
        rest.modified = self.modified.subtractingTrees(fields)
        rest.removed = self.removed.subtractingTrees(fields)
        return rest
    }
}
