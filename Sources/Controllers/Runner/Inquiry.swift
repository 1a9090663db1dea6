package import KubernetesAPI
package import KubernetesClient

/// Requests that have to come before a decision, for what no informer holds. Each case derives the reconciliation,
/// which may inquire again, from the answers; they are in the order of the requests.
package enum Inquiry: Sendable {
    /// The JSON of an answer, or the reason why there is none.
    package typealias Answer = Result<JSONValue, any Error>

    /// Reads from the API server: scales and metrics.
    case api([APIRequest], decide: @Sendable ([Answer]) -> Reconciliation)
    /// Calls to the cloud provider, made concurrently.
    case provider([ProviderCall], decide: @Sendable ([ProviderCall.Answer]) -> Reconciliation)
}

extension Reconciliation {
    /// A decision that waits for the answers to requests.
    init(asking requests: [APIRequest], then decide: @escaping @Sendable ([Inquiry.Answer]) -> Reconciliation) {
        self.init()
        self.inquiry = .api(requests, decide: decide)
    }
}

extension APIRequest {
    /// A request for the `scale` subresource of an object of any kind.
    static func scale(_ verb: APIVerb = .get, of key: ObjectKey, in resource: GroupVersionResource) -> APIRequest {
        APIRequest(verb, resource, namespace: key.namespace.nonEmpty, name: key.name, subresource: "scale")
    }
}

extension Inquiry.Answer {
    /// The answer to `APIRequest.scale`.
    var scale: Result<AutoscalingV1.Scale, any Error> {
        Result<AutoscalingV1.Scale, any Error> { try AutoscalingV1.Scale(json: self.get().encoded) }
    }
}
