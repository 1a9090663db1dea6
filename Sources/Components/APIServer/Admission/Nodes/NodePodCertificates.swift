internal import KubernetesAPI

/// Limits a node's PodCertificateRequests to its own pods. Signers rely on this, and believe the identities in a spec.
struct NodePodCertificates {
    let stored: StoredObjects
    let authorizer: any Authorizer

    /// Throws unless the request names the node, a pod on it, that pod's account, and a signer that the pod may use.
    func check(_ attributes: AdmissionAttributes, of node: String) async throws {
        guard attributes.operation == .create,
            let spec = attributes.object(as: CertificatesV1.PodCertificateRequest.self)?.spec
        else { throw attributes.forbidden("unexpected operation \(attributes.operation.rawValue)") }
        let quote: (String) -> String = GoQuote.quote
        guard spec.nodeName == node else {
            throw attributes.forbidden(
                "PodCertificateRequest.Spec.NodeName=\(quote(spec.nodeName)), which is not the requesting node "
                    + quote(node)
            )
        }
        let name = quote("\(attributes.namespace)/\(spec.podName)")
        let subject = "PodCertificateRequest for pod \(name)"
        let nodeUID = try await self.find(CoreV1.Node.self, "node", named: node).metadata.uid
        guard nodeUID == spec.nodeUID else {
            throw Self.outdated(
                "\(subject) names node UID \(quote(spec.nodeUID)), inconsistent with the running node "
                    + "(\(quote(nodeUID)))"
            )
        }
        let pod = try await self.find(CoreV1.Pod.self, "pod", named: spec.podName, in: attributes.namespace)
        guard pod.metadata.uid == spec.podUID else {
            throw Self.outdated(
                "\(subject) contains pod UID (\(quote(spec.podUID))) which differs from running pod "
                    + quote(pod.metadata.uid)
            )
        }
        guard pod.spec.nodeName == node else {
            throw attributes.forbidden(
                "pod \(name) is not running on node \(quote(node)) named in the PodCertificateRequest"
            )
        }
        guard !pod.isMirror else { throw attributes.forbidden("pod \(name) is a mirror pod") }
        let accountName = pod.spec.serviceAccountName
        guard accountName == spec.serviceAccountName else {
            throw attributes.forbidden(
                "\(subject) contains serviceAccountName (\(quote(spec.serviceAccountName))) that differs from running "
                    + "pod (\(quote(accountName)))"
            )
        }
        let account = try await self.find(
            CoreV1.ServiceAccount.self,
            "service account",
            named: accountName,
            in: attributes.namespace
        )
        guard account.metadata.uid == spec.serviceAccountUID else {
            throw Self.outdated(
                "\(subject) names service account UID \(quote(spec.serviceAccountUID)), which differs from the "
                    + "running service account (\(quote(account.metadata.uid)))"
            )
        }
        guard try await self.allows(signer: spec.signerName, for: pod, attributes) else {
            throw attributes.forbidden(
                "pod \(name) does not mount a podCertificate projected volume for signer \(quote(spec.signerName))"
            )
        }
    }

    /// True if the pod's volumes name the signer, or the node is authorized for it.
    private func allows(signer: String, for pod: CoreV1.Pod, _ attributes: AdmissionAttributes) async throws -> Bool {
        let projections = pod.spec.volumes.flatMap { $0.volumeSource.projected?.sources ?? [] }
        if projections.contains(where: { $0.podCertificate?.signerName == signer }) { return true }
        let verb = "request-serviceaccounts-podcertificate-signer"
        var question = AuthorizationRequest(user: attributes.user, verb: verb)
        question.group = "certificates.k8s.io"
        question.version = "v1"
        // In a role, a slash would begin a subresource.
        question.resource = signer.replacing("/", with: ":")
        question.namespace = attributes.namespace
        question.name = pod.spec.serviceAccountName
        return try await self.authorizer.decide(question).isAllowed
    }

    private func find<T: TypedMessage>(_ type: T.Type, _ noun: String, named name: String, in namespace: String = "")
        async throws -> T
    {
        if let found = try await self.stored.find(type, namespace: namespace, name: name) { return found }
        let place = GoQuote.quote(namespace.isEmpty ? name : "\(namespace)/\(name)")
        let cause = "\(noun.replacing(" ", with: "")) \(GoQuote.quote(name)) not found"
        throw Self.outdated("while retrieving \(noun) \(place) named in the PodCertificateRequest: \(cause)")
    }

    /// The error for an object that is gone or was replaced. Its status is 500, as in Kubernetes, so a node asks again.
    private static func outdated(_ message: String) -> StatusError {
        StatusError(
            MetaV1.Status {
                $0.status = "Failure"
                $0.message = message
                $0.code = 500
            }
        )
    }
}
