/// Classifies the objects that an owner controls or selects into those to keep, to adopt and to release.
package struct Claim<Dependent: BuiltInObject> {
    /// The objects that match the selector and are owned, including those being adopted.
    package var owned: [Dependent] = []
    /// The writes that adopt orphans matching the selector and release objects that no longer match.
    package var writes: [Write] = []

    private let finalizer: String?

    /// Classifies the objects of one owner. One that is being deleted adopts and releases none.
    ///
    /// - Parameters:
    ///   - finalizer: the finalizer that keeps the owner's objects until it has recorded their end.
    ///   - isEligible: a condition, besides the selector, for an object to belong to the owner.
    package init(
        by owner: some BuiltInObject,
        selector: LabelSelector,
        finalizer: String? = nil,
        _ world: borrowing World,
        isEligible: (Dependent) -> Bool = { _ in true }
    ) {
        self.finalizer = finalizer
        let metadata = owner.objectMeta
        let canAdopt = !metadata.isDeleting
        // Indexes keep a thousand owners in one namespace from each reading the pods of all others.
        let controlled = world.list(Dependent.self, by: .owner, metadata.uid).filter {
            $0.objectMeta.namespace == metadata.namespace && $0.objectMeta.controllerReference != nil
        }
        for object in controlled + world.list(Dependent.self, by: .orphan, metadata.namespace) {
            let objectMeta = object.objectMeta
            let isMatch = selector.matches(objectMeta.labels) && isEligible(object)
            if let reference = objectMeta.controllerReference {
                guard reference.uid == metadata.uid else { continue }
                if isMatch {
                    self.owned.append(object)
                } else if canAdopt {
                    self.release(object, owner: metadata.uid)
                }
            } else if isMatch, canAdopt, !objectMeta.isDeleting {
                self.adopt(object, MetaV1.OwnerReference(controller: owner))
            }
        }
    }

    private mutating func adopt(_ object: Dependent, _ reference: MetaV1.OwnerReference) {
        var adopted = object
        adopted.objectMeta.ownerReferences.append(reference)
        if let finalizer, !adopted.objectMeta.finalizers.contains(finalizer) {
            adopted.objectMeta.finalizers.append(finalizer)
        }
        self.writes.append(self.write(adopted))
        self.owned.append(adopted)
    }

    private mutating func release(_ object: Dependent, owner: String) {
        var released = object
        released.objectMeta.ownerReferences.removeAll { $0.uid == owner }
        released.objectMeta.finalizers.removeAll { $0 == self.finalizer }
        self.writes.append(self.write(released))
    }

    private func write(_ object: Dependent) -> Write {
        let metadata = object.objectMeta
        var changes: JSONObject = ["ownerReferences": .array(metadata.ownerReferences.map(\.underlying.jsonValue))]
        if self.finalizer != nil { changes["finalizers"] = .array(metadata.finalizers.map { .string($0) }) }
        return .patchMetadata(metadata, in: Dependent.resource, changes)
    }
}

extension ObjectIndex {
    /// Objects without a controller, by namespace.
    package static let orphan = ObjectIndex("orphan") { message in
        let metadata = ObjectMetadata.of(message)
        return metadata.controllerReference == nil ? [metadata.namespace] : []
    }
}
