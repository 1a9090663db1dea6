package import KubernetesAPI
package import Wire

/// API warnings for valid objects: about fields that are deprecated, have no effect or are misleading.
package enum ObjectWarnings {
    /// - Parameter old: the object before the change; nil on create.
    package static func texts(of object: Message, from old: Message? = nil) -> [String] {
        if old == nil, let usage = Self.nameUsages[object.schema] {
            return Self.name(ObjectMetadata.of(object).name, usage) + Self.ofKind(object, nil)
        }
        return Self.ofKind(object, old)
    }

    /// Returns the warnings for a write of an object's `status`.
    package static func texts(ofStatus object: Message) -> [String] { AddressWarnings.texts(ofStatus: object) }

    /// Returns the warning for every request to a deprecated resource; nil for other resources.
    package static func deprecation(of resource: ResourceDefinition) -> String? {
        if resource.isOptional { return Self.deprecation(ofBeta: resource) }
        guard resource.schema == CoreV1.Endpoints.schema else { return resource.custom?.warning }
        return "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"
    }

    /// Kubernetes removes a beta version three releases after it has deprecated it.
    private static func deprecation(ofBeta resource: ResourceDefinition) -> String? {
        func text(since minor: Int) -> String {
            "\(resource.apiVersion) \(resource.kind) is deprecated in v1.\(minor)+, unavailable in v1.\(minor + 3)+"
        }
        guard resource.group == "resource.k8s.io" else {
            return text(since: 37) + "; use \(resource.storageVersion) \(resource.kind)"
        }
        guard resource.schema != ResourceV1beta2.DeviceTaintRule.schema else { return nil }
        return text(since: resource.version == "v1beta1" ? 35 : 36)
    }

    /// The uses of an object's name that need a DNS label, for kinds whose names need not be one.
    private static let nameUsages: [MessageSchema: String] = {
        let workloads = [
            CoreV1.ReplicationController.schema, AppsV1.Deployment.schema, AppsV1.ReplicaSet.schema,
            BatchV1.Job.schema, BatchV1.CronJob.schema,
        ]
        var usages = Dictionary(uniqueKeysWithValues: workloads.map { ($0, "Pod names and hostnames") })
        usages[CoreV1.Pod.schema] = "the Pod's hostname"
        return usages
    }()

    private static func name(_ name: String, _ usage: String) -> [String] {
        let problems = NameRules.dnsLabel(name)
        guard !problems.isEmpty else { return [] }
        return [
            "metadata.name: this is used in \(usage), which can result in surprising behavior; a DNS label is "
                + "recommended: [\(problems.joined(separator: " "))]"
        ]
    }

    private static func ofKind(_ object: Message, _ old: Message?) -> [String] {
        if let (template, path) = Self.template(of: object) {
            // An update repeats the warnings only if it changes the generation.
            if let old, ObjectMetadata.of(old).generation == ObjectMetadata.of(object).generation {
                return Self.historyLimit(object)
            }
            return Self.indexedJob(object) + PodWarnings.texts(template.metadata, spec: template.spec, at: path)
                + Self.claimTemplates(object) + Self.historyLimit(object)
        }
        switch object.schema {
        case CoreV1.Pod.schema:
            // Pod updates get no warnings, because few come from people and many from components.
            guard old == nil else { return [] }
            let pod = CoreV1.Pod(underlying: object)
            return PodWarnings.texts(pod.metadata, spec: pod.spec, at: FieldPath())
        case CoreV1.Service.schema: return ServiceWarnings.texts(CoreV1.Service(underlying: object))
        case ResourceV1.ResourceSlice.schema:
            let driver = ResourceV1.ResourceSlice(underlying: object).spec.driver
            guard driver != driver.lowercased() else { return [] }
            return ["spec.driver: driver names should be lowercase; \"\(driver)\" contains uppercase characters"]
        case CoreV1.Node.schema:
            let spec = CoreV1.Node(underlying: object).spec
            let unused = ["spec.externalID: this field is deprecated, and is unused by Kubernetes"]
            return (spec.externalID.isEmpty ? [] : unused)
                + AddressWarnings.texts(ranges: spec.podCIDRs, at: FieldPath("spec.podCIDRs").index)
        case CoreV1.Endpoints.schema: return AddressWarnings.texts(CoreV1.Endpoints(underlying: object))
        case DiscoveryV1.EndpointSlice.schema:
            let slice = DiscoveryV1.EndpointSlice(underlying: object)
            guard old == nil, slice.addressType == .fqdn else { return AddressWarnings.texts(slice) }
            return ["spec.addressType: FQDN endpoints are deprecated"]
        case NetworkingV1.NetworkPolicy.schema:
            return AddressWarnings.texts(NetworkingV1.NetworkPolicy(underlying: object))
        case CoreV1.ResourceQuota.schema:
            return old == nil ? Self.quota(CoreV1.ResourceQuota(underlying: object).spec.hard) : []
        case APIExtensionsV1.CustomResourceDefinition.schema: return DefinitionWarnings.texts(of: object, from: old)
        case Unstructured.Object.schema: return Self.finalizers(of: object, from: old)
        case StorageV1.CSIDriver.schema:
            let before = old?.as(StorageV1.CSIDriver.self)?.spec
            return VolumeWarnings.texts(StorageV1.CSIDriver(underlying: object).spec, from: before)
        case CoreV1.PersistentVolume.schema:
            return VolumeWarnings.texts(CoreV1.PersistentVolume(underlying: object))
        case CoreV1.PersistentVolumeClaim.schema:
            let claim = CoreV1.PersistentVolumeClaim(underlying: object)
            return VolumeWarnings.classAnnotation(claim.metadata) + VolumeWarnings.texts(claim.spec, "spec")
        case NetworkingV1.Ingress.schema:
            let ingress = NetworkingV1.Ingress(underlying: object)
            let annotation = "kubernetes.io/ingress.class"
            guard old == nil, ingress.metadata.annotations[annotation] != nil, ingress.spec.ingressClassName == nil
            else { return [] }
            return ["annotation \"\(annotation)\" is deprecated, please use 'spec.ingressClassName' instead"]
        default: return NodeLabelWarnings.texts(of: object)
        }
    }

    /// Warns about new finalizers without a domain, which are allowed in custom resources but not in other kinds.
    private static func finalizers(of object: Message, from old: Message?) -> [String] {
        let added = TextSet(ObjectMetadata.of(object).finalizers).subtracting(
            old.map(ObjectMetadata.of)?.finalizers ?? []
        )
        return added.sorted().filter { !ObjectMetaRules.prefixErrors(ofFinalizer: $0, FieldPath()).isEmpty }.map {
            "metadata.finalizers: \(GoSyntax.quoted($0)): prefer a domain-qualified finalizer name "
                + ($0.contains(".") ? "including a path (/) " : "")
                + "to avoid accidental conflicts with other finalizer writers"
        }
    }

    /// Returns a workload's pod template and its path.
    package static func template(of object: Message) -> (template: CoreV1.PodTemplateSpec, path: FieldPath)? {
        switch object.schema {
        case CoreV1.PodTemplate.schema: (CoreV1.PodTemplate(underlying: object).template, "template")
        case CoreV1.ReplicationController.schema:
            CoreV1.ReplicationController(underlying: object).spec.template.map { ($0, "spec.template") }
        case AppsV1.Deployment.schema: (AppsV1.Deployment(underlying: object).spec.template, "spec.template")
        case AppsV1.ReplicaSet.schema: (AppsV1.ReplicaSet(underlying: object).spec.template, "spec.template")
        case AppsV1.StatefulSet.schema: (AppsV1.StatefulSet(underlying: object).spec.template, "spec.template")
        case AppsV1.DaemonSet.schema: (AppsV1.DaemonSet(underlying: object).spec.template, "spec.template")
        case BatchV1.Job.schema: (BatchV1.Job(underlying: object).spec.template, "spec.template")
        case BatchV1.CronJob.schema:
            (BatchV1.CronJob(underlying: object).spec.jobTemplate.spec.template, "spec.jobTemplate.spec.template")
        default: nil
        }
    }

    private static func indexedJob(_ object: Message) -> [String] {
        let (spec, path): (BatchV1.JobSpec, String)
        switch object.schema {
        case BatchV1.Job.schema:
            spec = BatchV1.Job(underlying: object).spec
            path = "spec"
        case BatchV1.CronJob.schema:
            spec = BatchV1.CronJob(underlying: object).spec.jobTemplate.spec
            path = "spec.jobTemplate.spec"
        default: return []
        }
        guard spec.completionMode == .indexed, spec.completions ?? 0 > 100_000, spec.parallelism ?? 0 > 10_000 else {
            return []
        }
        return [
            "\(path): In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than "
                + "10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail"
        ]
    }

    /// Warns about a quota that allows more requests than limits.
    private static func quota(_ hard: [String: Resource.Quantity]) -> [String] {
        ["cpu", "memory", "ephemeral-storage"].compactMap { (resource: String) -> String? in
            let isBare = hard["requests.\(resource)"] == nil && resource != "ephemeral-storage"
            let name = isBare ? resource : "requests.\(resource)"
            guard let request = hard[name]?.amount, let limit = hard["limits.\(resource)"]?.amount, request > limit
            else { return nil }
            return "ResourceQuota \(name) (\(request)) should be less than limits.\(resource) (\(limit))"
        }
    }

    private static func historyLimit(_ object: Message) -> [String] {
        guard object.schema == AppsV1.StatefulSet.schema,
            let limit = AppsV1.StatefulSet(underlying: object).spec.revisionHistoryLimit, limit < 0
        else { return [] }
        return [
            "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended"
        ]
    }

    private static func claimTemplates(_ object: Message) -> [String] {
        guard object.schema == AppsV1.StatefulSet.schema else { return [] }
        let claims = AppsV1.StatefulSet(underlying: object).spec.volumeClaimTemplates
        return claims.enumerated().flatMap { index, claim in
            VolumeWarnings.texts(claim.spec, FieldPath("spec.volumeClaimTemplates").index(index))
        }
    }
}
