/// A change to one object in a store.
package struct ObjectChange: Hashable, Sendable {
    let before: CachedObject?
    let after: CachedObject?

    /// The object as it was; nil when it is new.
    package var old: Message? { self.before?.message }
    /// The object as it is; nil when it is gone.
    package var new: Message? { self.after?.message }

    /// Describes a change.
    package init(old: Message?, new: Message?) {
        self.init(before: old.map { CachedObject($0) }, after: new.map { CachedObject($0) })
    }

    init(before: CachedObject?, after: CachedObject?) {
        self.before = before
        self.after = after
    }

    /// The object as it was; nil when it is new or did not fit the type.
    package func old<T: APIObject>(as type: T.Type) -> T? { self.before?.value(as: type) }

    /// The object as it is; nil when it is gone or does not fit the type.
    package func new<T: APIObject>(as type: T.Type) -> T? { self.after?.value(as: type) }

    /// The new object, or the old one after a deletion.
    package var latest: Message? { self.new ?? self.old }

    /// The metadata of `latest`.
    package var metadata: MetaV1.ObjectMeta {
        guard let latest = self.latest else { return MetaV1.ObjectMeta() }
        return ObjectMetadata.of(latest)
    }
}
