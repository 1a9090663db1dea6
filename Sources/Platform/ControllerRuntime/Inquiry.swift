/// I/O that must precede a decision. The reconciliation that follows from it may inquire again.
package enum Inquiry: Sendable {
    /// The JSON of an answer, or the reason why there is none.
    package typealias Answer = Result<JSONValue, any Error>

    /// Reads from the API server: scales, metrics and access reviews. `decide` gets the answers in request order, and
    /// its result replaces all but the events and the warning.
    case api([APIRequest], decide: @Sendable ([Answer]) -> Reconciliation)
    /// Any other I/O.
    case effect(any Effect)
}

extension Reconciliation {
    /// A decision that waits for the answers to requests.
    package init(asking requests: [APIRequest], then decide: @escaping @Sendable ([Inquiry.Answer]) -> Reconciliation) {
        self.init()
        self.inquiry = .api(requests, decide: decide)
    }
}

extension APIRequest {
    /// A request for the `scale` subresource of an object of any kind.
    package static func scale(_ verb: APIVerb = .get, of key: ObjectKey, in resource: GroupVersionResource)
        -> APIRequest
    {
        APIRequest(verb, resource, namespace: key.namespace.nonEmpty, name: key.name, subresource: "scale")
    }

    /// A SubjectAccessReview, which asks whether a user may do something.
    package static func review(_ question: AuthorizationV1.SubjectAccessReviewSpec) -> APIRequest {
        var request = APIRequest(.create, AuthorizationV1.SubjectAccessReview.resource)
        request.setBody(json: AuthorizationV1.SubjectAccessReview { $0.spec = question }.underlying.jsonValue)
        return request
    }
}

extension Inquiry.Answer {
    /// The answer to `APIRequest.review`; false if there is none.
    package var isAllowed: Bool { (try? self.get())?["status"]?["allowed"] == true }

    /// The answer to `APIRequest.scale`.
    package var scale: Result<AutoscalingV1.Scale, any Error> {
        Result<AutoscalingV1.Scale, any Error> { try AutoscalingV1.Scale(json: self.get().encoded) }
    }
}
