internal import Identity
internal import KubernetesAPI

/// Lets a node write what is its own: itself, its lease, the status of its pods, and mirrors of its static pods.
struct NodeRestriction: AdmissionStep {
    private static let leaseNamespace = "kube-node-lease"

    let stored: StoredObjects
    let authorizer: any Authorizer
    let features: FeatureGates

    var seesParts: Bool { true }

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .connect else { return }
        guard let node = attributes.user.nodeName else { return }
        guard !node.isEmpty else {
            throw attributes.forbidden("could not determine node from user \(GoQuote.quote(attributes.user.name))")
        }
        switch attributes.definition.groupResource {
        case GroupResource(group: "", resource: "pods"): try await self.admitPod(node, attributes)
        case GroupResource(group: "", resource: "nodes"): try Self.admitNode(node, attributes)
        case GroupResource(group: "", resource: "serviceaccounts"): try await self.admitToken(node, attributes)
        case GroupResource(group: "", resource: "persistentvolumeclaims"): try Self.admitClaim(node, attributes)
        case GroupResource(group: "coordination.k8s.io", resource: "leases"):
            guard attributes.object.objectMeta.namespace == Self.leaseNamespace else {
                throw attributes.forbidden(
                    "can only access leases in the \"\(Self.leaseNamespace)\" system namespace"
                )
            }
            guard attributes.object.objectMeta.name == node else {
                throw attributes.forbidden("can only access node lease with the same name as the requesting node")
            }
        case GroupResource(group: "storage.k8s.io", resource: "csinodes"):
            guard attributes.object.objectMeta.name == node else {
                throw attributes.forbidden("can only access CSINode with the same name as the requesting node")
            }
        case GroupResource(group: "resource.k8s.io", resource: "resourceslices"):
            guard (attributes.old ?? attributes.object).as(ResourceV1.ResourceSlice.self)?.spec.nodeName == node
            else {
                let verb =
                    attributes.operation == .create ? "create" : attributes.operation == .delete ? "delete" : "update"
                throw attributes.forbidden(
                    "can only \(verb) ResourceSlice with the same NodeName as the requesting node"
                )
            }
        case GroupResource(group: "certificates.k8s.io", resource: "certificatesigningrequests"):
            try Self.admitSigningRequest(node, attributes)
        case GroupResource(group: "certificates.k8s.io", resource: "podcertificaterequests"):
            try await NodePodCertificates(stored: self.stored, authorizer: self.authorizer).check(attributes, of: node)
        default: break
        }
    }

    private func admitPod(_ node: String, _ attributes: AdmissionAttributes) async throws {
        let quoted = GoQuote.quote(node)
        guard !attributes.isOnPart else { return try await self.admitPart(quoted, node: node, attributes: attributes) }
        let pod = CoreV1.Pod(underlying: attributes.old ?? attributes.object)
        switch (attributes.subresource, attributes.operation) {
        case ("", .create): try await self.admitMirror(node, pod: pod, attributes: attributes)
        case ("", .delete):
            guard pod.spec.nodeName == node else {
                throw attributes.forbidden("node \(quoted) can only delete pods with spec.nodeName set to itself")
            }
        case ("", .update):
            throw attributes.forbidden(
                "unexpected operation \"UPDATE\", node \(quoted) can only create and delete mirror pods"
            )
        case ("status", _):
            guard pod.spec.nodeName == node else {
                throw attributes.forbidden(
                    "node \(quoted) can only update pod status for pods with spec.nodeName set to itself"
                )
            }
            guard attributes.object.objectMeta.labels == pod.metadata.labels else {
                throw attributes.forbidden("node \(quoted) cannot update labels through pod status")
            }
            // The claims that a pod's status names are those that its node may read.
            let status = CoreV1.Pod(underlying: attributes.object).status
            guard status.resourceClaimStatuses == pod.status.resourceClaimStatuses else {
                throw attributes.forbidden("node \(quoted) cannot update resource claim statues")
            }
            guard status.extendedResourceClaimStatus == pod.status.extendedResourceClaimStatus else {
                throw attributes.forbidden("node \(quoted) cannot update extended resource claim status")
            }
        default: throw Self.unexpected(attributes)
        }
    }

    /// Admits a node's request to a subresource with its own kind: the node may only evict its own pods.
    private func admitPart(_ quoted: String, node: String, attributes: AdmissionAttributes) async throws {
        guard attributes.subresource == "eviction" else { throw Self.unexpected(attributes) }
        let namespace = attributes.namespace
        let name = attributes.name
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: namespace, name: name) else {
            throw StatusError.notFound(attributes.call.groupResource, name)
        }
        guard pod.spec.nodeName == node else {
            throw attributes.forbidden("node \(quoted) can only evict pods with spec.nodeName set to itself")
        }
    }

    private static func unexpected(_ attributes: AdmissionAttributes) -> StatusError {
        let name = GoQuote.quote(attributes.subresource)
        return attributes.forbidden("unexpected pod subresource \(name), only 'status' and 'eviction' are allowed")
    }

    /// A node gets tokens for its own pods only.
    private func admitToken(_ node: String, _ attributes: AdmissionAttributes) async throws {
        guard attributes.operation == .create, attributes.subresource == "token",
            let request = attributes.object.as(AuthenticationV1.TokenRequest.self)
        else { return }
        guard let bound = request.spec.boundObjectRef, bound.apiVersion == "v1", bound.kind == "Pod",
            !bound.name.isEmpty
        else { throw attributes.forbidden("node requested token not bound to a pod") }
        guard !bound.uid.isEmpty else {
            throw attributes.forbidden("node requested token with a pod binding without a uid")
        }
        let namespace = attributes.namespace
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: namespace, name: bound.name) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "pods"), bound.name)
        }
        guard pod.metadata.uid == bound.uid else {
            throw attributes.forbidden(
                "the UID in the bound object reference (\(bound.uid)) does not match the UID in record. The object "
                    + "might have been deleted and then recreated"
            )
        }
        guard pod.spec.nodeName == node else {
            throw attributes.forbidden("node requested token bound to a pod scheduled on a different node")
        }
        guard self.features.has(.serviceAccountNodeAudienceRestriction) else { return }
        try await NodeAudiences(stored: self.stored, authorizer: self.authorizer)
            .check(request.spec.audiences, for: pod, in: attributes)
    }

    private func admitMirror(_ node: String, pod: CoreV1.Pod, attributes: AdmissionAttributes) async throws {
        let quoted = GoQuote.quote(node)
        guard pod.isMirror else {
            let annotation = CoreV1.Pod.mirrorAnnotation
            throw attributes.forbidden(
                "pod does not have \"\(annotation)\" annotation, node \(quoted) can only create mirror pods"
            )
        }
        guard pod.spec.nodeName == node else {
            throw attributes.forbidden("node \(quoted) can only create pods with spec.nodeName set to itself")
        }
        let owners = pod.metadata.ownerReferences
        guard owners.count <= 1 else {
            throw attributes.forbidden(
                "node \(quoted) can only create pods with a single owner reference set to itself"
            )
        }
        guard let owner = owners.first, owner.apiVersion == "v1", owner.kind == "Node", owner.name == node else {
            throw attributes.forbidden("node \(quoted) can only create pods with an owner reference set to itself")
        }
        guard owner.controller == true else {
            throw attributes.forbidden(
                "node \(quoted) can only create pods with a controller owner reference set to itself"
            )
        }
        guard owner.blockOwnerDeletion != true else {
            throw attributes.forbidden("node \(quoted) must not set blockOwnerDeletion on an owner reference")
        }
        guard let itself = try await self.stored.find(CoreV1.Node.self, name: node) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "nodes"), node)
        }
        guard itself.metadata.uid == owner.uid else {
            throw attributes.forbidden("node \(node) UID mismatch: expected \(owner.uid) got \(itself.metadata.uid)")
        }
        if let kind = pod.spec.firstAPIReference {
            throw attributes.forbidden("node \(quoted) can not create pods that reference \(kind)")
        }
    }

    /// A node may ask for the certificates of a kubelet only in its own name.
    private static func admitSigningRequest(_ node: String, _ attributes: AdmissionAttributes) throws {
        guard attributes.operation == .create,
            let spec = attributes.object(as: CertificatesV1.CertificateSigningRequest.self)?.spec,
            ["kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet"].contains(spec.signerName)
        else { return }
        let request = try? CertificateRequest(pem: String(decoding: spec.request, as: UTF8.self))
        guard request?.commonName == attributes.user.name else {
            throw attributes.forbidden("can only create a node CSR with CN=system:node:\(node)")
        }
    }

    private static func admitNode(_ node: String, _ attributes: AdmissionAttributes) throws {
        let quoted = GoQuote.quote(node)
        let name = attributes.object.objectMeta.name
        guard name == node else {
            throw attributes.forbidden("node \(quoted) is not allowed to modify node \(GoQuote.quote(name))")
        }
        guard attributes.operation != .delete else { return }
        let new = CoreV1.Node(underlying: attributes.object)
        let old = attributes.old.map { CoreV1.Node(underlying: $0) }
        // Unlike in Kubernetes, all nodes route by this field, so that a node could take another's traffic.
        guard new.spec.podCIDR == old?.spec.podCIDR ?? "", new.spec.podCIDRs == old?.spec.podCIDRs ?? [] else {
            throw attributes.forbidden("node \(quoted) is not allowed to choose its pod CIDRs")
        }
        guard let old else {
            let labels = NodeLabels.forbidden(new.metadata.labels, from: [:])
            guard labels.isEmpty else {
                throw attributes.forbidden(
                    "node \(quoted) is not allowed to set the following labels: \(labels.joined(separator: ", "))"
                )
            }
            return
        }
        guard new.spec.taints == old.spec.taints else {
            throw attributes.forbidden("node \(quoted) is not allowed to modify taints")
        }
        // An owner that does not exist would have the Node collected, and it could register again without its taints.
        guard new.metadata.ownerReferences == old.metadata.ownerReferences else {
            throw attributes.forbidden("node \(quoted) is not allowed to modify ownerReferences")
        }
        let labels = NodeLabels.forbidden(new.metadata.labels, from: old.metadata.labels)
        guard labels.isEmpty else {
            throw attributes.forbidden("is not allowed to modify labels: \(labels.joined(separator: ", "))")
        }
    }

    private static func admitClaim(_ node: String, _ attributes: AdmissionAttributes) throws {
        guard attributes.subresource == "status", let old = attributes.old else {
            throw attributes.forbidden("may only update PVC status")
        }
        func rest(_ object: Message) -> CoreV1.PersistentVolumeClaim {
            var claim = CoreV1.PersistentVolumeClaim(underlying: object)
            claim.metadata.resourceVersion = ""
            claim.metadata.managedFields = []
            claim.status.capacity = [:]
            claim.status.conditions = []
            claim.status.allocatedResources = [:]
            claim.status.allocatedResourceStatuses = [:]
            return claim
        }
        guard rest(old) == rest(attributes.object) else {
            throw attributes.forbidden(
                "node \(GoQuote.quote(node)) is not allowed to update fields other than status.capacity and "
                    + "status.conditions"
            )
        }
    }
}

extension NodeRestriction {
    /// The labels that a node may not give itself.
    enum NodeLabels {
        /// The labels that differ and that the node may not touch, sorted.
        static func forbidden(_ labels: [String: String], from old: [String: String]) -> [String] {
            Set(labels.keys).union(old.keys).filter { labels[$0] != old[$0] && !KubeletLabels.isAllowed($0) }.sorted()
        }
    }
}
