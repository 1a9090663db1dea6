internal import KubernetesAPI

/// The ClusterRoleBindings by their subjects. A cluster has a hundred or more, of which few concern one user.
struct BindingIndex: Sendable {
    /// The `generation` of the bindings that were indexed.
    let generation: UInt64
    private let bindings: [RBACV1.ClusterRoleBinding]
    private var placesByUser = TextMap<[Int]>()
    private var placesByGroup = TextMap<[Int]>()

    init(_ bindings: [RBACV1.ClusterRoleBinding], generation: UInt64) {
        self.generation = generation
        self.bindings = bindings.sorted { $0.metadata.name < $1.metadata.name }
        for (place, binding) in self.bindings.enumerated() {
            for subject in binding.subjects {
                if subject.kind == "Group" { self.placesByGroup[subject.name, default: []].append(place) }
                if let name = subject.userName(boundIn: "") { self.placesByUser[name, default: []].append(place) }
            }
        }
    }

    /// Returns the bindings of a user and of its groups, in the order of their names.
    func bindings(of user: User) -> [RBACV1.ClusterRoleBinding] {
        var places = Set(self.placesByUser[user.name] ?? [])
        for group in user.groups { places.formUnion(self.placesByGroup[group] ?? []) }
        return places.sorted().map { self.bindings[$0] }
    }
}

extension RBACV1.Subject {
    /// Returns the name of the one user that this subject stands for; nil for a group.
    /// - Parameter namespace: that of the binding; empty for a ClusterRoleBinding.
    func userName(boundIn namespace: String) -> String? {
        switch self.kind {
        case "User": self.name
        case "ServiceAccount": "system:serviceaccount:\(self.namespace.nonEmpty ?? namespace):\(self.name)"
        default: nil
        }
    }
}
