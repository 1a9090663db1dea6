internal import KubernetesAPI

/// The Node authorizer: lets a node read what its pods need and write its own objects. Other requests follow the rules
/// of the role `system:node`. The NodeRestriction admission plugin checks that written objects are the node's own.
struct NodeAuthorizer: Authorizer {
    private static let reading: Set<String> = ["get", "list", "watch"]
    private static let leaseNamespace = "kube-node-lease"

    private let stored: StoredObjects
    private let pods: NodePods
    private let rules: [RBACV1.PolicyRule]

    init(stored: StoredObjects, pods: NodePods, features: FeatureGates) {
        self.stored = stored
        self.pods = pods
        let roles = RoleTable.builtIn(with: features).clusterRoles
        self.rules = roles.first { $0.metadata.name == "system:node" }?.rules ?? []
    }

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        guard let node = request.user.nodeName else { return .noOpinion }
        guard !node.isEmpty else { return .noOpinion("unknown node for user \(GoQuote.quote(request.user.name))") }
        if request.isResourceRequest {
            switch (request.group, request.resource) {
            case ("", "secrets"): return try await self.decideSecret(node, request)
            case ("", "configmaps"):
                return try await self.readNamed(node: node, request: request) { $0.configMaps.contains(request.name) }
            case ("", "persistentvolumeclaims"): return try await self.decideClaim(node, request)
            case ("", "persistentvolumes"), ("storage.k8s.io", "volumeattachments"):
                return try await self.decideVolume(node, request)
            case ("", "serviceaccounts"): return try await self.decideAccount(node, request)
            case ("coordination.k8s.io", "leases"): return Self.decideLease(node, request)
            case ("storage.k8s.io", "csinodes"):
                return Self.decideOwn(node: node, request: request, one: "a CSINode", kind: "CSINode")
            case ("resource.k8s.io", "resourceclaims"):
                if let denial = Self.denialOfAllButGet(request) { return denial }
                return try await self.related(to: node, request: request) { $0.resourceClaims.contains(request.name) }
            case ("resource.k8s.io", "resourceslices"): return try await self.decideSlice(node, request)
            case ("certificates.k8s.io", "podcertificaterequests"):
                return try await self.decidePodCertificate(node, request)
            case ("", "nodes"): return Self.decideNode(node, request)
            case ("", "pods"): return try await self.decidePod(node, request)
            default: break
            }
        }
        return self.rules.contains { RuleMatching.allows($0, request) } ? .allowed() : .noOpinion
    }

    func rules(of user: User, namespace: String) async throws -> AuthorizationV1.SubjectRulesReviewStatus {
        AuthorizationV1.SubjectRulesReviewStatus {
            guard user.nodeName != nil else { return }
            $0.incomplete = true
            $0.evaluationError = "node authorizer does not support user rule resolution"
        }
    }

    private static func unrelated(_ node: String) -> AuthorizationDecision {
        .noOpinion("no relationship found between node '\(node)' and this object")
    }

    private func related(
        to node: String,
        request: AuthorizationRequest,
        where isSuch: (NodePods.Pod) -> Bool
    ) async throws -> AuthorizationDecision {
        guard !request.name.isEmpty else { return .noOpinion("No Object name found") }
        let isFound = try await self.pods.has(node, namespace: request.namespace, isSuch)
        return isFound ? .allowed() : Self.unrelated(node)
    }

    private func readNamed(
        node: String,
        request: AuthorizationRequest,
        where isSuch: (NodePods.Pod) -> Bool
    ) async throws -> AuthorizationDecision {
        guard Self.reading.contains(request.verb) else { return .noOpinion("can only read resources of this type") }
        guard request.subresource.isEmpty else { return .noOpinion("cannot read subresource") }
        guard !request.namespace.isEmpty else { return .noOpinion("can only read namespaced object of this type") }
        return try await self.related(to: node, request: request, where: isSuch)
    }

    /// Allows access to the Secrets of a node's pods, and to those needed for their CSI and iSCSI volumes.
    private func decideSecret(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        let decision = try await self.readNamed(node: node, request: request) { $0.secrets.contains(request.name) }
        guard decision == Self.unrelated(node) else { return decision }
        for (namespace, name) in self.pods.claims(of: node) {
            // Anybody may name a volume in a PVC, so the volume counts only if it is bound to that PVC.
            guard
                let claim = try await self.stored.find(
                    CoreV1.PersistentVolumeClaim.self,
                    namespace: namespace,
                    name: name
                ),
                !claim.spec.volumeName.isEmpty,
                let volume = try await self.stored.find(CoreV1.PersistentVolume.self, name: claim.spec.volumeName),
                volume.spec.claimRef?.uid == claim.metadata.uid
            else { continue }
            let csi = volume.spec.persistentVolumeSource.csi
            var chap = volume.spec.persistentVolumeSource.iscsi?.secretRef
            if chap?.namespace.isEmpty == true { chap?.namespace = namespace }
            let secrets = [csi?.nodeStageSecretRef, csi?.nodePublishSecretRef, csi?.nodeExpandSecretRef, chap]
            if secrets.contains(where: { $0?.namespace == request.namespace && $0?.name == request.name }) {
                return .allowed()
            }
        }
        return decision
    }

    private func decideClaim(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        if request.subresource == "status" {
            guard request.verb == "update" || request.verb == "patch" else {
                return .noOpinion("can only get/update/patch this type")
            }
        } else if let denial = Self.denialOfAllButGet(request) {
            return denial
        }
        return try await self.related(to: node, request: request) { $0.claims.contains(request.name) }
    }

    private static func denialOfAllButGet(_ request: AuthorizationRequest) -> AuthorizationDecision? {
        guard request.verb == "get" else { return .noOpinion("can only get individual resources of this type") }
        return request.subresource.isEmpty ? nil : .noOpinion("cannot get subresource")
    }

    /// Allows a node to get the PVs that its pods' PVCs are bound to, and its own local PVs and VolumeAttachments.
    private func decideVolume(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        if let denial = Self.denialOfAllButGet(request) { return denial }
        if request.resource == "volumeattachments" {
            let found = try await self.stored.find(StorageV1.VolumeAttachment.self, name: request.name)
            return found?.spec.nodeName == node ? .allowed() : Self.unrelated(node)
        }
        for claim in self.pods.claims(of: node) {
            let found = try await self.stored.find(
                CoreV1.PersistentVolumeClaim.self,
                namespace: claim.namespace,
                name: claim.name
            )
            if found?.spec.volumeName == request.name { return .allowed() }
        }
        // Before a node erases the data of a deleted local volume, it asks whether a restore has brought that back.
        guard request.name.hasPrefix("pvc-") else { return Self.unrelated(node) }
        let volume = try await self.stored.find(CoreV1.PersistentVolume.self, name: request.name)
        return volume == nil || volume?.localNode == node ? .allowed() : Self.unrelated(node)
    }

    /// Allows a node its own ResourceSlices. A new slice names its node only in the body, so admission checks that.
    private func decideSlice(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        guard request.subresource.isEmpty else { return .noOpinion("cannot authorize ResourceSlice subresources") }
        switch request.verb {
        case "create": return .allowed()
        case "get", "update", "patch", "delete":
            let found = try await self.stored.find(ResourceV1.ResourceSlice.self, name: request.name)
            return found?.spec.nodeName == node ? .allowed() : Self.unrelated(node)
        case "list", "watch", "deletecollection":
            if request.requires("spec.nodeName", node) { return .allowed() }
            return .noOpinion("can only list/watch/deletecollection resourceslices with nodeName field selector")
        default: return .noOpinion
        }
    }

    /// Allows a node to read its own PodCertificateRequests, and to create some, which admission then checks.
    private func decidePodCertificate(_ node: String, _ request: AuthorizationRequest) async throws
        -> AuthorizationDecision
    {
        guard request.subresource.isEmpty else {
            return .noOpinion("nodes may not access the status subresource of PodCertificateRequests")
        }
        switch request.verb {
        case "create": return .allowed()
        case "get":
            guard !request.name.isEmpty else { return .noOpinion("No Object name found") }
            let type = CertificatesV1.PodCertificateRequest.self
            let found = try await self.stored.find(type, namespace: request.namespace, name: request.name)
            return found?.spec.nodeName == node ? .allowed() : Self.unrelated(node)
        case "list", "watch":
            if request.requires("spec.nodeName", node) { return .allowed() }
            return .noOpinion("can only list/watch podcertificaterequests with nodeName field selector")
        default: return .noOpinion("nodes may not \(request.verb) podcertificaterequests")
        }
    }

    private func decideAccount(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        if request.verb == "get", request.subresource.isEmpty {
            return try await self.readNamed(node: node, request: request) { $0.account == request.name }
        }
        guard request.verb == "create", !request.name.isEmpty else {
            return .noOpinion("can only create tokens for individual service accounts")
        }
        guard request.subresource == "token" else {
            return .noOpinion("can only create token subresource of serviceaccount")
        }
        return try await self.related(to: node, request: request) { $0.account == request.name }
    }

    private static func decideLease(_ node: String, _ request: AuthorizationRequest) -> AuthorizationDecision {
        guard request.namespace == Self.leaseNamespace
        else {
            return .noOpinion("can only access leases in the \"\(Self.leaseNamespace)\" system namespace")
        }
        return Self.decideOwn(node: node, request: request, one: "a node lease", kind: "node lease")
    }

    /// Allows a node the objects named after it. A new object's name is only in the body, so admission checks that.
    private static func decideOwn(
        node: String,
        request: AuthorizationRequest,
        one: String,
        kind: String
    ) -> AuthorizationDecision {
        guard ["get", "create", "update", "patch", "delete"].contains(request.verb) else {
            return .noOpinion("can only get, create, update, patch, or delete \(one)")
        }
        guard request.verb == "create" || request.name == node else {
            return .noOpinion("can only access \(kind) with the same name as the requesting node")
        }
        return .allowed()
    }

    private static func decideNode(_ node: String, _ request: AuthorizationRequest) -> AuthorizationDecision {
        switch (request.subresource, request.verb) {
        case ("", "create"), ("", "update"), ("", "patch"), ("status", "update"), ("status", "patch"):
            return .allowed()
        case ("", "get"), ("", "list"), ("", "watch"):
            if request.name == node { return .allowed() }
            return .noOpinion(
                request.name.isEmpty
                    ? "node '\(node)' cannot read all nodes, only its own Node object"
                    : "node '\(node)' cannot read '\(request.name)', only its own Node object"
            )
        default: return .noOpinion
        }
    }

    private func decidePod(_ node: String, _ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        switch (request.subresource, request.verb) {
        case ("", "get"): return try await self.related(to: node, request: request) { $0.name == request.name }
        case ("", "list"), ("", "watch"):
            if request.requires("spec.nodeName", node) { return .allowed() }
            guard request.name.isEmpty else {
                return try await self.related(to: node, request: request) { $0.name == request.name }
            }
            return .noOpinion("can only list/watch pods with spec.nodeName field selector")
        case ("", "create"), ("", "delete"), ("status", "update"), ("status", "patch"), ("eviction", "create"):
            return .allowed()
        default: return .noOpinion
        }
    }
}
