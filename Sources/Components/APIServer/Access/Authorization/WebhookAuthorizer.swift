internal import Documents
internal import KubernetesAPI

/// Authorizes by calling a webhook for every request, without caching, so that revocation takes effect at once.
struct WebhookAuthorizer: Authorizer {
    private let servers: RemoteServers
    private let peer: RemoteServers.Peer
    private let webhook: AuthorizationWebhook
    private let conditions: WebhookConditions

    /// - Throws: when the webhook's settings can not be used.
    init(_ webhook: AuthorizationWebhook, _ servers: RemoteServers) throws {
        self.servers = servers
        self.peer = try RemoteServers.Peer(kubeconfig: webhook.kubeconfig)
        self.webhook = webhook
        self.conditions = try WebhookConditions(webhook.conditions)
    }

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        let review = Self.review(request)
        switch self.conditions.evaluate(review) {
        case .matches: break
        case .doesNotMatch: return .noOpinion
        case .failed(let text): return self.failure(text)
        }
        let body = MessageBytes.encode(review.underlying, .json)
        let answer: RemoteServers.Answer
        do {
            answer = try await self.servers.send("POST", self.peer, body: body, timeout: self.webhook.timeout)
        } catch {
            return self.failure("the authorization webhook cannot be reached")
        }
        guard answer.status == 200 || answer.status == 201 else {
            return self.failure("the authorization webhook answered \(answer.status)")
        }
        var decoder = MessageJSONDecoder()
        let schema = AuthorizationV1.SubjectAccessReview.schema
        let message = try decoder.decode(try JSONParser.parse(answer.bytes), as: schema)
        let status = AuthorizationV1.SubjectAccessReview(underlying: message).status
        if status.denied { return .denied(status.reason) }
        return status.allowed ? .allowed(status.reason) : .noOpinion(status.reason)
    }

    private func failure(_ text: String) -> AuthorizationDecision {
        self.webhook.deniesOnFailure ? .denied(text) : .noOpinion(text)
    }

    func rules(of user: User, namespace: String) async throws -> AuthorizationV1.SubjectRulesReviewStatus {
        AuthorizationV1.SubjectRulesReviewStatus {
            $0.incomplete = true
            $0.evaluationError = "webhook authorizer does not support user rule resolution"
        }
    }

    private static func review(_ request: AuthorizationRequest) -> AuthorizationV1.SubjectAccessReview {
        AuthorizationV1.SubjectAccessReview {
            $0.spec.user = request.user.name
            $0.spec.uid = request.user.uid
            $0.spec.groups = request.user.groups
            $0.spec.extra = request.user.extra.dictionary { values in AuthorizationV1.ExtraValue { $0.items = values } }
            if request.isResourceRequest {
                $0.spec.resourceAttributes = AuthorizationV1.ResourceAttributes {
                    $0.verb = request.verb
                    $0.group = request.group
                    $0.version = request.version
                    $0.resource = request.resource
                    $0.subresource = request.subresource
                    $0.namespace = request.namespace
                    $0.name = request.name
                    $0.fieldSelector = request.fieldSelector
                    $0.labelSelector = request.labelSelector
                }
            } else {
                $0.spec.nonResourceAttributes = AuthorizationV1.NonResourceAttributes {
                    $0.verb = request.verb
                    $0.path = request.path
                }
            }
        }
    }
}
