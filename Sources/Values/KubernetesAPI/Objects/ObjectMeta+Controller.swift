extension MetaV1.ObjectMeta {
    /// The owner that manages the object; at most one may.
    public var controllerReference: MetaV1.OwnerReference? {
        self.ownerReferences.first { $0.controller ?? false }
    }
}
