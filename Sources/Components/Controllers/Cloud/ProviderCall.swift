package import ControllerRuntime
package import KubernetesClient
internal import RPC

/// A call to the cloud provider, as a controller asks for it.
package struct ProviderCall: Sendable {
    /// A call that failed, or whose answer is invalid.
    package struct Failure: Error, Hashable, CustomStringConvertible {
        /// The maximum length of a provider's error text in events and logs.
        private static let lengthMax = 500

        package let description: String

        /// A failure with this text, on one line.
        package init(_ text: String) {
            let start = String(String.UnicodeScalarView(text.unicodeScalars.prefix(Self.lengthMax)))
            self.description = start.split(whereSeparator: \.isNewline).joined(separator: " ")
        }
    }

    /// The response, or the reason why there is none.
    package typealias Answer = Result<Message, Failure>

    /// The request. Its type identifies the method.
    package let request: Message
    let send: @Sendable (GRPCClient, _ timeout: Duration) async throws -> Message

    /// Describes a call of a method.
    package init<Request, Response>(_ method: RPCMethod<Request, Response>, _ request: Request) {
        self.request = request.underlying
        self.send = { try await $0.call(method, request, timeout: $1).underlying }
    }
}

extension ProviderCall {
    /// Calls that are made concurrently, and the decision that follows from their answers.
    package struct Batch: Effect {
        package let calls: [ProviderCall]
        let decision: @Sendable ([Answer]) -> Reconciliation

        package func perform(client: KubernetesClient, clock: any WallClock) async throws -> [Answer] {
            guard let provider = ProviderClient.current else { throw Failure("there is no cloud provider") }
            let answers = await provider.answers(to: self.calls)
            // A call that was cancelled says nothing of the provider.
            try Task.checkCancellation()
            return answers
        }

        package func decide(_ answers: [Answer]) -> Reconciliation { self.decision(answers) }
    }
}

extension Reconciliation {
    /// A decision that waits for the cloud provider's answers, which are in the order of the requests.
    package init<Request, Response>(
        calling method: RPCMethod<Request, Response>,
        each requests: [Request],
        then decide: @escaping @Sendable ([Result<Response, ProviderCall.Failure>]) -> Reconciliation
    ) {
        let batch = ProviderCall.Batch(calls: requests.map { ProviderCall(method, $0) }) { answers in
            decide(answers.map { $0.map(Response.init(underlying:)) })
        }
        self.init(effect: batch)
    }

    /// A decision that waits for one answer of the cloud provider.
    package init<Request, Response>(
        calling method: RPCMethod<Request, Response>,
        _ request: Request,
        then decide: @escaping @Sendable (Result<Response, ProviderCall.Failure>) -> Reconciliation
    ) {
        self.init(calling: method, each: [request]) { $0.first.map(decide) ?? Reconciliation() }
    }
}
