package import KubernetesAPI
package import Wire

/// The preparation of some kinds before validation: sets derived values, and those that a write preserves.
///
/// Names, uid, times and generation are set before; addresses and all that needs more than the object come elsewhere.
package enum ObjectPreparation {
    /// Prepares a new object, which has its name and uid.
    package static func create(_ object: inout Message, _ gates: FeatureGates = FeatureGates()) {
        DisabledFeatures.drop(from: &object, unlessIn: nil, gates)
        switch object.schema {
        case BatchV1.Job.schema: Self.edit(BatchV1.Job.self, object: &object, JobSelector.generate)
        // The namespace's name label is set by defaulting, which ran before a name was generated.
        case CoreV1.Namespace.schema: Defaults.apply(to: &object)
        case CoreV1.Pod.schema: Self.edit(CoreV1.Pod.self, object: &object) { PodLevelDefaults.apply(to: &$0.spec) }
        case AppsV1.DaemonSet.schema:
            Self.edit(AppsV1.DaemonSet.self, object: &object) {
                TemplateGeneration.set(max(1, TemplateGeneration.of($0.metadata)), on: &$0.metadata)
            }
        default: Self.normalize(&object)
        }
    }

    /// Restores the labels that a new Job was sent with, after defaulting and field tracking. A Job without labels then
    /// inherits those of its pod template only after the selector has been generated.
    package static func deferInheritedLabels(of object: inout Message, sent: Message) {
        guard object.schema == BatchV1.Job.schema else { return }
        Self.edit(BatchV1.Job.self, object: &object) { job in
            if job.spec.manualSelector != true { job.metadata.labels = ObjectMetadata.of(sent).labels }
        }
    }

    /// The steps that creates and updates share.
    private static func normalize(_ object: inout Message) {
        switch object.schema {
        case CoreV1.PersistentVolumeClaim.schema:
            Self.edit(CoreV1.PersistentVolumeClaim.self, object: &object) { VolumeDataSource.align(&$0.spec) }
        case APIExtensionsV1.CustomResourceDefinition.schema:
            Self.edit(
                APIExtensionsV1.CustomResourceDefinition.self,
                object: &object,
                DefinitionStatus.noteStoredVersion
            )
        case CoreV1.ServiceAccount.schema:
            Self.edit(CoreV1.ServiceAccount.self, object: &object) { account in
                account.secrets = account.secrets.map { secret in CoreV1.ObjectReference { $0.name = secret.name } }
            }
        case CoreV1.Node.schema: Self.edit(CoreV1.Node.self, object: &object) { $0.spec.configSource = nil }
        default: break
        }
    }

    /// Prepares an update of an object, made directly or through a subresource.
    package static func update(
        _ object: inout Message,
        from old: Message,
        subresource: String,
        _ gates: FeatureGates = FeatureGates()
    ) {
        PodSubresources.confine(&object, to: subresource, of: old)
        if subresource == "status" { PodSubresources.completeStatus(of: &object, from: old) }
        if subresource.isEmpty || subresource == "resize" {
            PodSubresources.completeResources(of: &object, from: old, isResize: !subresource.isEmpty)
        }
        if subresource.isEmpty { Self.withholdLaterDefaults(from: &object, old: old) }
        DisabledFeatures.drop(from: &object, unlessIn: old, gates)
        if object.schema == ResourceV1.ResourceClaim.schema {
            Self.edit(ResourceV1.ResourceClaim.self, object: &object) {
                AllocationRules.dropDeallocated(from: &$0, old: ResourceV1.ResourceClaim(underlying: old))
            }
        }
        // Only the `finalize` subresource may change a namespace's `spec.finalizers`.
        if object.schema == CoreV1.Namespace.schema, subresource != "finalize" {
            let finalizers = CoreV1.Namespace(underlying: old).spec.finalizers
            Self.edit(CoreV1.Namespace.self, object: &object) { $0.spec.finalizers = finalizers }
        }
        guard subresource.isEmpty else { return }
        switch object.schema {
        case AppsV1.DaemonSet.schema:
            let oldSet = AppsV1.DaemonSet(underlying: old)
            Self.edit(AppsV1.DaemonSet.self, object: &object) { set in
                let generation = TemplateGeneration.of(oldSet.metadata)
                let isChanged = set.spec.template != oldSet.spec.template
                TemplateGeneration.set(isChanged ? generation &+ 1 : generation, on: &set.metadata)
            }
        default: Self.normalize(&object)
        }
    }

    /// Keeps a stored spec from which an update differs only by defaults that came after it was stored. They would
    /// count as a change, and so begin a new generation.
    private static func withholdLaterDefaults(from object: inout Message, old: Message) {
        guard [AppsV1.StatefulSet.schema, StorageV1.CSIDriver.schema].contains(object.schema),
            let spec = MessagePath(object.schema, "spec")
        else { return }
        var defaulted = old
        Defaults.apply(to: &defaulted)
        if spec.value(in: object) == spec.value(in: defaulted) { spec.set(spec.value(in: old), in: &object) }
    }

    private static func edit<T: TypedMessage>(_ type: T.Type, object: inout Message, _ body: (inout T) -> Void) {
        var view = T(underlying: object)
        body(&view)
        object = view.underlying
    }
}
