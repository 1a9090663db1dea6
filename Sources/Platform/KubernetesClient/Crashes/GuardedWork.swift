internal import Glibc

/// A component's synchronous work on one object. If the process crashes meanwhile, the crash report names the object,
/// and after the second crash the component is told to skip it: see `Quarantine`. Work that does not end becomes a
/// crash too, by a limit on its processor time.
package struct GuardedWork: Sendable {
    let component: String
    /// Nil for a work queue key that stands for no object.
    let object: Message?
    private let key: String

    /// The work of a component on an object of any kind.
    package init(_ component: String, on object: Message) {
        self.component = component
        self.object = object
        self.key = ""
    }

    /// The work of a component on a work queue key whose object is gone, or that never stands for one.
    package init(_ component: String, key: String) {
        self.component = component
        self.object = nil
        self.key = key
    }

    /// True if the work must not be done. The object then gets a Warning event.
    package var isSkipped: Bool { Quarantine.current.skips(self) }

    /// Does the work.
    package func run<Result>(_ body: () throws -> Result) rethrows -> Result {
        try Quarantine.current.run(self, body)
    }

    /// A fail point for tests, which does nothing in a release build. A debug build with MARTLET_FAIL_POINTS in its
    /// environment traps here if the object's annotation `martlet.io/fail-point` names the component, and
    /// loops forever if `martlet.io/endless-loop` does.
    package func passFailPoint() {
        #if DEBUG
            guard getenv("MARTLET_FAIL_POINTS") != nil else { return }
            precondition(self.metadata.annotations["martlet.io/fail-point"] != self.component, "fail point")
            while self.metadata.annotations["martlet.io/endless-loop"] == self.component {}
        #endif
    }

    /// The object's names, without a fingerprint.
    var suspect: CrashSuspect {
        let metadata = self.metadata
        return CrashSuspect(
            component: self.component,
            kind: self.object?.schema.shortName ?? "",
            uid: metadata.uid,
            fingerprint: "",
            key: self.object == nil ? ObjectKey(name: self.key) : ObjectKey(metadata)
        )
    }

    /// The encoded object without its status, resource version and managed fields; empty without an object.
    var content: [UInt8] {
        guard var object = self.object else { return [] }
        var metadata = self.metadata
        metadata.resourceVersion = ""
        metadata.managedFields = []
        object[ObjectMetadata.field] = metadata.fieldValue
        if let status = object.schema.field(json: "status") { object[status.number] = nil }
        return object.protobuf()
    }

    private var metadata: MetaV1.ObjectMeta {
        guard let object = self.object else { return MetaV1.ObjectMeta() }
        return ObjectMetadata.of(object)
    }
}
