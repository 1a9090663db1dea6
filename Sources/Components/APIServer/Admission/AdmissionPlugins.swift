internal import KubernetesAPI

/// The admission plugins by Kubernetes' names, in the order in which they see a write.
package struct AdmissionPlugins {
    /// The plugins in their fixed order; the flags only turn them on and off.
    package static let order = [
        "AlwaysAdmit", "NamespaceAutoProvision", "NamespaceLifecycle", "NamespaceExists",
        "LimitPodHardAntiAffinityTopology", "LimitRanger", "ServiceAccount", "NodeRestriction",
        "TaintNodesByCondition", "AlwaysPullImages", "ImagePolicyWebhook", "PodSecurity", "PodNodeSelector",
        "Priority", "DefaultTolerationSeconds", "PodTolerationRestriction", "EventRateLimit",
        "ExtendedResourceToleration", "DefaultStorageClass", "StorageObjectInUseProtection", "PodGroupProtection",
        "OwnerReferencesPermissionEnforcement", "PersistentVolumeClaimResize", "RuntimeClass",
        "CertificateApproval", "CertificateSigning", "ClusterTrustBundleAttest", "CertificateSubjectRestriction",
        "DefaultIngressClass", "DenyServiceExternalIPs", "PodTopologyLabels",
        "NodeDeclaredFeatureValidator", "PodResizeValidator", "MutatingAdmissionPolicy",
        "MutatingAdmissionWebhook", "ValidatingAdmissionPolicy", "ValidatingAdmissionWebhook", "ResourceQuota",
        "AlwaysDeny",
    ]
    private static let defaults: Set<String> = [
        "NamespaceLifecycle", "LimitRanger", "ServiceAccount", "TaintNodesByCondition", "PodSecurity", "Priority",
        "DefaultTolerationSeconds", "DefaultStorageClass", "StorageObjectInUseProtection",
        "PersistentVolumeClaimResize", "RuntimeClass", "CertificateApproval", "CertificateSigning",
        "ClusterTrustBundleAttest", "CertificateSubjectRestriction", "DefaultIngressClass",
        "MutatingAdmissionPolicy", "MutatingAdmissionWebhook", "ValidatingAdmissionPolicy",
        "ValidatingAdmissionWebhook", "ResourceQuota", "PodGroupProtection", "PodTopologyLabels",
        "NodeDeclaredFeatureValidator", "PodResizeValidator",
    ]

    private var steps: [String: any AdmissionStep] = [:]

    /// Registers the step that implements a plugin.
    mutating func add(_ name: String, _ step: any AdmissionStep) {
        assert(Self.order.contains(name), "the plugin has a place in the order")
        self.steps[name] = step
    }

    /// Returns the chain of the enabled plugins.
    /// - Parameter system: the steps that complete objects regardless of the flags; they run after all mutating
    ///   plugins.
    /// - Throws: if a flag names an unknown plugin.
    func chain(
        enabling: Set<String>,
        disabling: Set<String>,
        system: [any AdmissionStep]
    ) throws -> AdmissionChain {
        for name in enabling.union(disabling).sorted() where !Self.order.contains(name) {
            throw StatusError.internalError("admission plugin \"\(name)\" is unknown")
        }
        // A default plugin without a step concerns a feature that is off, and AlwaysAdmit has nothing to do.
        for name in enabling.subtracting(Self.defaults).sorted()
        where self.steps[name] == nil && name != "AlwaysAdmit" {
            throw StatusError.internalError("admission plugin \"\(name)\" is not implemented by this server")
        }
        let chosen = Self.defaults.subtracting(disabling).union(enabling)
        let plugins = Self.order.filter(chosen.contains).compactMap { self.steps[$0] }
        return AdmissionChain(steps: plugins, system: system)
    }
}
