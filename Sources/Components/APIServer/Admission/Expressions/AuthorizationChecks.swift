internal import Synchronization

/// The authorization checks made by CEL expressions, with their decisions. Evaluation is synchronous, but the
/// authorizer may have to call out: an unanswered check aborts the evaluation, which is repeated once the decision
/// arrives.
final class AuthorizationChecks: Sendable {
    /// An authorization decision, or the error that prevented one.
    struct Answer: Sendable {
        var decision: AuthorizationDecision
        var error: String?
    }

    private struct State {
        var answers: [AuthorizationRequest: Answer] = [:]
        var open: [AuthorizationRequest] = []
    }

    private let authorizer: any Authorizer
    private let state = Mutex(State())

    init(_ authorizer: any Authorizer) {
        self.authorizer = authorizer
    }

    /// Returns the decision; if it is not known yet, returns nil and queues the request for `fetch()`.
    func answer(_ request: AuthorizationRequest) -> Answer? {
        self.state.withLock { state in
            if let answer = state.answers[request] { return answer }
            state.open.append(request)
            return nil
        }
    }

    /// Fetches the decisions for the queued requests.
    func fetch() async throws {
        let open = self.state.withLock { state in
            defer { state.open = [] }
            return state.open
        }
        for request in open {
            let answer: Answer
            do {
                answer = Answer(decision: try await self.authorizer.decide(request))
            } catch {
                try Task.checkCancellation()
                answer = Answer(decision: .noOpinion, error: "\(error)")
            }
            self.state.withLock { $0.answers[request] = answer }
        }
    }
}
