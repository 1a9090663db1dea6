package import ControllerRuntime
package import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Approves kubelets' CSRs for client certificates, both to join and to renew.
///
/// The API server is asked whether the requester may create `certificatesigningrequests/nodeclient`, or
/// `selfnodeclient` for its own certificate. Unlike in Kubernetes, `nodeclient` only grants an unused name: a request
/// is denied if a Node has the name, or if it was granted to another machine that has yet to register.
///
/// The work key is the node's name, so that two requests for one name are never decided at the same time.
package struct CertificateApprovalController: Controller {
    private typealias Request = CertificatesV1.CertificateSigningRequest

    package static let name = "csrapproving-controller"

    /// The condition of an approved request whose Node has been seen. From then on the Node holds the name, and
    /// deleting the Node frees it.
    private static let registered: CertificatesV1.RequestConditionType = "NodeRegistered"

    /// Valid requests for a kubelet's client certificate, by the name of the node.
    private static let byNode = ObjectIndex("kubeletClientNode") { message in
        let spec = Request(underlying: message).spec
        guard spec.signerName == SignerRules.kubeletClient,
            let asked = try? CertificateRequest(pem: String(decoding: spec.request, as: UTF8.self)),
            SignerRules.violation(asked, spec) == nil
        else { return [] }
        return [SignerRules.nodeName(of: asked)]
    }

    /// Makes the controller.
    package init() {}

    /// The group whose members may have the certificate of a node even though it exists. The groups of a bootstrap
    /// token cannot contain dots, and the names of nodes cannot contain colons.
    package static func rejoinGroup(ofNode name: String) -> String {
        "\(BootstrapToken.group):martlet:rejoin:\(name.replacing(".", with: ":"))"
    }

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(Request.resource, indexes: [Self.byNode]) { change, _ in
                (change.new.map(Self.byNode.values(of:)) ?? []).map { ObjectKey(name: $0) }
            },
            Watch(CoreV1.Node.resource) { change, _ in change.old == nil ? [ObjectKey(change.metadata)] : [] },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        let name = key.name
        let requests = world.list(Request.self, by: Self.byNode, name)
        let node = world.get(CoreV1.Node.self, key)
        let claims = requests.filter {
            $0.isApproved && !$0.isFailed && !$0.has(Self.registered) && !$0.isSent(byNode: name)
        }
        let releases = claims.filter { node != nil && !$0.status.certificate.isEmpty }.map { claim in
            var claim = claim
            claim.add(Self.registered, reason: Self.registered.rawValue, "The Node \(name) has registered.", now: now)
            return Write.updateStatus(claim).tolerating(.notFound)
        }
        let pending = requests.filter { !$0.isApproved && !$0.isDenied && $0.status.certificate.isEmpty }
            .sorted { $0.metadata.creationTimestamp.instant < $1.metadata.creationTimestamp.instant }
        guard !pending.isEmpty else { return Reconciliation(releases) }
        let questions = pending.map { Self.question(about: $0, node: name) }
        let distinct = Array(Set(questions))
        return Reconciliation(asking: distinct.map(APIRequest.review)) { answers in
            let granted = Set(zip(distinct, answers).filter { $1.isAllowed }.map(\.0))
            let allowed = zip(pending, questions).filter { granted.contains($1) }.map(\.0)
            let decisions = Self.decide(allowed, name: name, node: node, claim: claims.first, now: now)
            var result = Reconciliation(decisions + releases)
            if allowed.count < pending.count {
                result.failure = ReconcileError("SubjectAccessReview denied a request for \(name)")
            }
            return result
        }
    }

    /// Approves or denies authorized requests, in their order.
    /// - Parameter claim: an approved request that holds the name until its Node registers.
    private static func decide(
        _ requests: [Request],
        name: String,
        node: CoreV1.Node?,
        claim: Request?,
        now: Instant
    ) -> [Write] {
        guard !requests.isEmpty else { return [] }
        // The cache may lack a Node that was just created, or have one that was just deleted.
        let version = node?.metadata.resourceVersion ?? ""
        var writes = [Write(.requireVersion(CoreV1.Node.resource, ObjectKey(name: name), version))]
        var claim = claim
        for var request in requests {
            let isOwn = request.isSent(byNode: name)
            let isEntitled =
                isOwn || request.spec.groups.contains { $0 == "system:masters" || $0 == Self.rejoinGroup(ofNode: name) }
            if !isEntitled, let denial = Self.denial(of: name, hasNode: node != nil, claim: claim) {
                request.add(.denied, reason: "NodeNameTaken", denial, now: now)
            } else {
                let message =
                    "Auto approving \(isOwn ? "self " : "")kubelet client certificate after SubjectAccessReview."
                request.add(.approved, reason: "AutoApproved", message, now: now)
                if !isOwn { claim = request }
            }
            writes.append(Write(.updateSubresource(request.underlying, "approval")).tolerating(.notFound))
        }
        return writes
    }

    /// The explanation for the person who joins; nil if the name is free.
    private static func denial(of name: String, hasNode: Bool, claim: Request?) -> String? {
        let remedy =
            "Choose another node name or, if this machine is meant to be \(name), join with the command from "
            + "`martlet token create --node-name \(name) --print-join-command`."
        if hasNode { return "The node \(name) exists, and this token is for new nodes only. \(remedy)" }
        return claim.map {
            "The name \(name) was given to another machine by the request \($0.metadata.name). \(remedy)"
        }
    }

    private static func question(about request: Request, node: String) -> AuthorizationV1.SubjectAccessReviewSpec {
        let requester = request.spec
        return AuthorizationV1.SubjectAccessReviewSpec {
            $0.user = requester.username
            $0.uid = requester.uid
            $0.groups = requester.groups
            $0.extra = requester.extra.mapValues { value in AuthorizationV1.ExtraValue { $0.items = value.items } }
            $0.resourceAttributes = AuthorizationV1.ResourceAttributes {
                $0.group = "certificates.k8s.io"
                $0.resource = "certificatesigningrequests"
                $0.verb = "create"
                $0.version = "*"
                $0.subresource = request.isSent(byNode: node) ? "selfnodeclient" : "nodeclient"
            }
        }
    }
}
