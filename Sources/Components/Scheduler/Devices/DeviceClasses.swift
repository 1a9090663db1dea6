internal import KubernetesAPI
internal import Wire

/// The DeviceClasses, with their compiled selectors and the extended resources that they stand for.
final class DeviceClasses {
    private var classes: [String: ResourceV1.DeviceClass] = [:]
    private var selections: [String: DeviceSelection] = [:]
    private var namesByResource: [String: String]?

    subscript(name: String) -> ResourceV1.DeviceClass? {
        get { self.classes[name] }
        set {
            self.classes[name] = newValue
            self.selections[name] = nil
            self.namesByResource = nil
        }
    }

    /// The selectors of a class; nil if it does not exist.
    func selection(of name: String) -> DeviceSelection? {
        if let known = self.selections[name] { return known }
        self.selections[name] = self.classes[name].map { DeviceSelection($0.spec.selectors, of: "class \(name)") }
        return self.selections[name]
    }

    /// The class whose devices provide an extended resource (KEP-5004).
    /// - Parameter node: if a device plugin provides the resource there, no class does.
    func name(backing resource: String, on node: NodeState? = nil) -> String? {
        guard !self.classes.isEmpty, node?.extendedAllocatable[resource] ?? 0 == 0 else { return nil }
        let names = self.namesByResource ?? ResourceClaims.extendedResources(of: Array(self.classes.values))
        self.namesByResource = names
        return names[resource]
    }
}
