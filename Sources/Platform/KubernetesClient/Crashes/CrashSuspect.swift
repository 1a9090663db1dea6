/// The object that a component was working on when its process ended.
package struct CrashSuspect: Hashable, Sendable, CustomStringConvertible {
    /// The component, as logs name it: `deployment-controller`.
    package var component: String
    /// The object's kind; empty for a work queue key that stands for no object.
    package var kind: String
    /// The object's UID; empty for a work queue key that stands for no object.
    package var uid: String
    /// A hash of the object without its status. It is empty at the first crash, since only suspects are hashed.
    package var fingerprint: String
    /// The object's name, or the key.
    package var key: ObjectKey

    /// The text that tells this object from all others.
    var identity: String { self.uid.isEmpty ? self.key.name : self.uid }

    package var description: String {
        let object = self.kind.isEmpty ? "key \(self.key)" : "\(self.kind) \(self.key) (UID \(self.uid))"
        return "\(object) in \(self.component)"
    }
}

extension CrashSuspect {
    /// The properties as a list of texts, for storage.
    package var fields: [String] {
        [self.component, self.kind, self.uid, self.fingerprint, self.key.namespace, self.key.name]
    }

    /// Creates a suspect from the list that `fields` returns; nil if the number of fields is wrong.
    package init?(fields: [String]) {
        guard fields.count == 6 else { return nil }
        let key = ObjectKey(namespace: fields[4], name: fields[5])
        self.init(component: fields[0], kind: fields[1], uid: fields[2], fingerprint: fields[3], key: key)
    }
}
