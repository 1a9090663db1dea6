/// A work queue key of a controller that reconciles several resources. It says which object it stands for, so that a
/// crash report can name that object.
package protocol ResourceKey {
    /// The object; nil if the key stands for none.
    var subject: (resource: GroupVersionResource, key: ObjectKey)? { get }
}
