internal import Controllers
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The objects for dynamic provisioning: the local driver's CSIDriver and StorageClass, and its controllers' role.
enum StorageObjects {
    /// The informers for these objects. An object that is correct in the cache needs no request to the API server.
    struct Caches: Sendable {
        let drivers: Informer<StorageV1.CSIDriver>
        let classes: Informer<StorageV1.StorageClass>
        let role: Informer<RBACV1.ClusterRole>
        let bindings: Informer<RBACV1.ClusterRoleBinding>

        init(_ informers: SharedInformers) throws {
            self.drivers = try informers.informer()
            self.classes = try informers.informer()
            self.role = try informers.informer(RBACV1.ClusterRole.self, named: ObjectKey(name: StorageObjects.roleName))
            self.bindings = try informers.informer()
        }
    }

    private static let className = StorageV1.StorageClass.localName
    private static let roleName = "martlet:" + LocalVolumeControllers.account

    /// Creates the missing objects, and reverts changes that would keep the driver from working.
    static func keep(_ client: KubernetesClient, caches: Caches?) async throws {
        let role = RBACV1.ClusterRole {
            $0.metadata.name = Self.roleName
            $0.metadata.annotations = [DefaultObjects.autoupdate: "true"]
            $0.rules = LocalVolumeControllers.rules
        }
        try await DefaultObjects.keep(role, client, cache: caches?.role) { found in
            guard found.metadata.annotations[DefaultObjects.autoupdate] != "false" else { return found }
            var right = found
            right.rules += role.rules.filter { !found.rules.contains($0) }
            return right
        }
        try await DefaultObjects.keep(binding: Self.binding, client, cache: caches?.bindings)
        let driver = StorageV1.CSIDriver {
            $0.metadata.name = CSI.LocalDriver.name
            $0.spec.attachRequired = false
            $0.spec.fsGroupPolicy = .file
        }
        try await DefaultObjects.keep(driver, client, cache: caches?.drivers) {
            $0.spec.attachRequired == false ? $0 : nil
        }
        guard caches?.classes.get(ObjectKey(name: Self.className)) == nil else { return }
        let classes = try await client.list(StorageV1.StorageClass.self).items
        if let missing = Self.missingClass(among: classes) { try await client.create(missing) }
    }

    /// Returns the StorageClass to create; nil if one with its name exists, whoever created or changed it. The new
    /// class is the default only if no other class is.
    static func missingClass(among classes: [StorageV1.StorageClass]) -> StorageV1.StorageClass? {
        guard !classes.contains(where: { $0.metadata.name == Self.className }) else { return nil }
        return StorageV1.StorageClass {
            $0.metadata.name = Self.className
            if !classes.contains(where: \.isDefault) {
                $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "true"
            }
            $0.provisioner = CSI.LocalDriver.name
            $0.volumeBindingMode = .waitForFirstConsumer
            $0.allowVolumeExpansion = true
        }
    }

    private static var binding: RBACV1.ClusterRoleBinding {
        RBACV1.ClusterRoleBinding {
            $0.metadata.name = Self.roleName
            $0.metadata.annotations = [DefaultObjects.autoupdate: "true"]
            $0.roleRef = RBACV1.RoleRef(kind: "ClusterRole", name: Self.roleName)
            $0.subjects = [
                RBACV1.Subject {
                    ($0.kind, $0.namespace, $0.name) = ("ServiceAccount", "kube-system", LocalVolumeControllers.account)
                }
            ]
        }
    }
}
