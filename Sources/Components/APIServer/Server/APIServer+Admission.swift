internal import Core
internal import Identity
internal import KubernetesAPI
internal import Transport

extension APIServer {
    /// Builds the admission chain from the plugins that the flags enable.
    static func admission(
        _ configuration: Configuration,
        stored: StoredObjects,
        access: Access,
        allocation: ServiceAllocation,
        webhooks: AdmissionWebhooks?,
        policies: AdmissionPolicies?
    ) throws -> AdmissionChain {
        let makeSuffix: @Sendable () -> String = {
            var generator = SystemRandomNumberGenerator()
            return GeneratedName.suffix(using: &generator)
        }
        let signers = SignerPermission(authorizer: access.authorizer)
        let podSecurity = PodSecurityAdmission(
            stored: stored,
            defaults: configuration.admission.podSecurityDefaults,
            exemptions: configuration.admission.podSecurityExemptions
        )
        var plugins = AdmissionPlugins()
        plugins.add("NamespaceLifecycle", NamespaceLifecycle(stored: stored))
        plugins.add("LimitRanger", LimitRanger(stored: stored))
        plugins.add("ServiceAccount", PodServiceAccount(stored: stored, makeSuffix: makeSuffix))
        plugins.add(
            "NodeRestriction",
            NodeRestriction(stored: stored, authorizer: access.authorizer, features: configuration.features)
        )
        plugins.add("TaintNodesByCondition", NewNodeTaint())
        plugins.add("AlwaysPullImages", AlwaysPullImages())
        plugins.add("PodSecurity", podSecurity)
        plugins.add("Priority", PodPriority(stored: stored))
        plugins.add("DefaultTolerationSeconds", DefaultTolerations())
        if configuration.enabledAdmissionPlugins.contains("EventRateLimit") {
            let limits = configuration.admission.eventLimits
            plugins.add("EventRateLimit", try EventRateLimit(limits, clock: configuration.clock))
        }
        plugins.add("DefaultStorageClass", DefaultStorageClass(stored: stored))
        plugins.add("StorageObjectInUseProtection", StorageProtection())
        plugins.add("PersistentVolumeClaimResize", ClaimResize(stored: stored))
        plugins.add("RuntimeClass", PodRuntimeClass(stored: stored))
        plugins.add("CertificateApproval", CertificateApproval(permission: signers))
        plugins.add("CertificateSigning", CertificateSigning(permission: signers))
        plugins.add("ClusterTrustBundleAttest", ClusterTrustBundleAttest(permission: signers))
        plugins.add("CertificateSubjectRestriction", CertificateSubjectRestriction())
        plugins.add("DefaultIngressClass", DefaultIngressClass(stored: stored))
        plugins.add("DenyServiceExternalIPs", DenyServiceExternalIPs())
        if configuration.features.has(.podTopologyLabelsAdmission) {
            plugins.add("PodTopologyLabels", PodTopologyLabels(stored: stored))
        }
        plugins.add("NodeDeclaredFeatureValidator", NodeDeclaredFeatureValidator(stored: stored))
        plugins.add("PodResizeValidator", PodResizeValidator(stored: stored))
        if let webhooks {
            plugins.add("MutatingAdmissionWebhook", webhooks.mutating)
            plugins.add("ValidatingAdmissionWebhook", webhooks.validating)
        }
        if let policies {
            plugins.add("MutatingAdmissionPolicy", policies.mutating)
            plugins.add("ValidatingAdmissionPolicy", policies.validating)
        }
        plugins.add("ResourceQuota", ResourceQuotaAdmission(stored: stored, clock: configuration.clock))
        var system: [any AdmissionStep] = [
            InitialStatus(), PodCompletion(features: configuration.features),
            VolumePhaseTime(clock: configuration.clock),
            SigningRequester(clock: configuration.clock), WriteWarnings(), DeviceTaintTime(clock: configuration.clock),
            ClaimPermissions(stored: stored, authorizer: access.authorizer, features: configuration.features),
            ParameterPermission(stored: stored, authorizer: access.authorizer),
            PodCertificateSigning(permission: signers, clock: configuration.clock),
        ]
        if let key = configuration.serviceAccountKey {
            system.append(
                AccountSecretTokens(stored: stored, key: key, rootCAPEM: configuration.tls.clientCAPEM ?? "")
            )
        }
        if access.usesRoles, let roles = access.roles {
            system.append(RoleEscalation(roles: roles, authorizer: access.authorizer))
        }
        var chain = try plugins.chain(
            enabling: configuration.enabledAdmissionPlugins,
            disabling: configuration.disabledAdmissionPlugins,
            system: system + [allocation]
        )
        chain.steps.insert(CreationPermission(authorizer: access.authorizer, features: configuration.features), at: 0)
        return chain
    }
}
