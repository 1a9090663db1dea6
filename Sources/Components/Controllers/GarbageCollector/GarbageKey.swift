internal import ControllerRuntime
package import KubernetesAPI
package import KubernetesClient

/// The key of an object of any resource.
package struct GarbageKey: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The object's resource.
    package var resource: GroupVersionResource
    /// The object's namespace and name.
    package var object: ObjectKey

    /// Names an object.
    package init(_ resource: GroupVersionResource, _ object: ObjectKey) {
        self.resource = resource
        self.object = object
    }

    package static func < (left: GarbageKey, right: GarbageKey) -> Bool {
        left.resource == right.resource
            ? left.object < right.object : "\(left.resource)" < "\(right.resource)"
    }

    package var description: String { "\(self.resource.groupResource) \(self.object)" }
}

extension GarbageKey: ResourceKey {
    package var subject: (resource: GroupVersionResource, key: ObjectKey)? { (self.resource, self.object) }
}
