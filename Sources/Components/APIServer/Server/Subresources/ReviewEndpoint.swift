internal import KubernetesAPI

/// Serves the review resources, which ask who a user is and what it may do.
struct ReviewEndpoint: Sendable {
    let authorizer: any Authorizer
    let tokens: TokenVerifiers

    /// The review with its status filled in; nil when the kind is no review.
    func review(_ message: Message, _ request: ServerRequest) async throws -> Message? {
        switch message.schema {
        case AuthenticationV1.SelfSubjectReview.schema:
            return AuthenticationV1.SelfSubjectReview {
                $0.metadata.creationTimestamp = MetaV1.Time(request.time)
                $0.status.userInfo = request.user.info
            }.underlying
        case AuthenticationV1.TokenReview.schema:
            return try await self.review(AuthenticationV1.TokenReview(underlying: message)).underlying
        case AuthorizationV1.SelfSubjectAccessReview.schema:
            var review = AuthorizationV1.SelfSubjectAccessReview(underlying: message)
            let spec = review.spec
            review.status = try await self.decide(
                request.user,
                resource: spec.resourceAttributes,
                path: spec.nonResourceAttributes
            )
            return review.underlying
        case AuthorizationV1.SubjectAccessReview.schema:
            var review = AuthorizationV1.SubjectAccessReview(underlying: message)
            review.status = try await self.decide(review.spec)
            return review.underlying
        case AuthorizationV1.LocalSubjectAccessReview.schema:
            var review = AuthorizationV1.LocalSubjectAccessReview(underlying: message)
            guard review.spec.resourceAttributes?.namespace == request.info.namespace else {
                let namespace = review.spec.resourceAttributes?.namespace ?? ""
                let detail = "must match metadata.namespace"
                throw Self.invalid([.invalid("spec.resourceAttributes.namespace", namespace, detail)])
            }
            review.status = try await self.decide(review.spec)
            return review.underlying
        case AuthorizationV1.SelfSubjectRulesReview.schema:
            var review = AuthorizationV1.SelfSubjectRulesReview(underlying: message)
            guard !review.spec.namespace.isEmpty else { throw StatusError.badRequest("no namespace on request") }
            review.status = try await self.authorizer.rules(of: request.user, namespace: review.spec.namespace)
            return review.underlying
        default: return nil
        }
    }

    /// The error for an invalid access review. Kubernetes names no kind in it.
    private static func invalid(_ errors: [FieldError]) -> StatusError {
        .invalid(GroupKind(group: "authorization.k8s.io", kind: ""), "", errors)
    }

    private func review(_ asked: AuthenticationV1.TokenReview) async throws -> AuthenticationV1.TokenReview {
        var review = asked
        review.status = AuthenticationV1.TokenReviewStatus()
        let audiences = asked.spec.audiences.isEmpty ? nil : asked.spec.audiences
        guard !asked.spec.token.isEmpty else {
            throw StatusError.badRequest("token is required for TokenReview in authentication")
        }
        do {
            let found = try await self.tokens.verify(asked.spec.token, audiences: audiences)
            review.status.authenticated = true
            review.status.user = found.user.info
            review.status.audiences = found.audiences
        } catch let error as StatusError where error.reason == .unauthorized {
            review.status.error = "invalid bearer token"
        }
        return review
    }

    private func decide(
        _ spec: AuthorizationV1.SubjectAccessReviewSpec
    ) async throws -> AuthorizationV1.SubjectAccessReviewStatus {
        guard !spec.user.isEmpty || !spec.groups.isEmpty else {
            let detail = "at least one of user or group must be specified"
            throw Self.invalid([.invalid("spec.user", spec.user, detail)])
        }
        let user = User(
            name: spec.user,
            uid: spec.uid,
            groups: spec.groups,
            extra: TextMap(spec.extra, \.items)
        )
        return try await self.decide(user, resource: spec.resourceAttributes, path: spec.nonResourceAttributes)
    }

    private func decide(
        _ user: User,
        resource: AuthorizationV1.ResourceAttributes?,
        path: AuthorizationV1.NonResourceAttributes?
    ) async throws -> AuthorizationV1.SubjectAccessReviewStatus {
        var question = AuthorizationRequest(user: user, verb: resource?.verb ?? path?.verb ?? "")
        switch (resource, path) {
        case (let resource?, nil):
            question.group = resource.group
            question.version = resource.version
            question.resource = resource.resource
            question.subresource = resource.subresource
            question.namespace = resource.namespace
            question.name = resource.name
            let errors = Self.selectorErrors(resource)
            guard errors.isEmpty else { throw Self.invalid(errors) }
            question.read(resource.fieldSelector)
            question.read(resource.labelSelector)
        case (nil, let path?):
            question.isResourceRequest = false
            question.path = path.path
        default:
            let detail = "exactly one of nonResourceAttributes or resourceAttributes must be specified"
            throw Self.invalid([.invalid("spec", .structure(path), detail)])
        }
        let decision = try await self.authorizer.decide(question)
        return AuthorizationV1.SubjectAccessReviewStatus {
            $0.allowed = decision.isAllowed
            $0.denied = decision.outcome == .denied
            $0.reason = decision.reason
        }
    }

    /// A selector is given either as text or in parts.
    private static func selectorErrors(_ resource: AuthorizationV1.ResourceAttributes) -> [FieldError] {
        let selectors = [
            ("fieldSelector", resource.fieldSelector.map { ($0.rawSelector, $0.requirements.isEmpty) }),
            ("labelSelector", resource.labelSelector.map { ($0.rawSelector, $0.requirements.isEmpty) }),
        ]
        return selectors.compactMap { name, selector in
            guard let (raw, hasNoParts) = selector, raw.isEmpty == hasNoParts else { return nil }
            let path = FieldPath("spec.resourceAttributes").child(name)
            guard raw.isEmpty else {
                return .invalid(path.child("rawSelector"), raw, "may not specified at the same time as requirements")
            }
            let detail = "when \(path) is specified, requirements or rawSelector is required"
            return .required(path.child("requirements"), detail)
        }
    }
}
