internal import KubernetesAPI
internal import KubernetesClient

/// The objects for dynamic provisioning: the local driver's CSIDriver and StorageClass.
enum StorageObjects {
    /// The informers for these objects. An object that is correct in the cache needs no request to the API server.
    struct Caches: Sendable {
        let drivers: Informer<StorageV1.CSIDriver>
        let classes: Informer<StorageV1.StorageClass>

        init(_ informers: SharedInformers) throws {
            self.drivers = try informers.informer()
            self.classes = try informers.informer()
        }
    }

    private static let className = StorageV1.StorageClass.localName

    /// Creates the missing objects, and reverts changes that would keep the driver from working.
    static func keep(_ client: KubernetesClient, caches: Caches?) async throws {
        let driver = StorageV1.CSIDriver {
            $0.metadata.name = LocalCSIDriver.name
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
            $0.provisioner = LocalCSIDriver.name
            $0.volumeBindingMode = .waitForFirstConsumer
            $0.allowVolumeExpansion = true
        }
    }
}
