internal import Core
internal import KubernetesAPI
internal import Transport

/// Lets a user impersonate another, if it is authorized to. Nothing is cached, so a revocation acts at once.
struct Impersonation: Sendable {
    private static let extraPrefix = "impersonate-extra-"

    private let authorizer: any Authorizer
    private let allowsConstrained: Bool
    private let attempts: Tally
    private let questions: Tally

    init(authorizer: any Authorizer, features: FeatureGates, metrics: MetricRegistry) {
        self.authorizer = authorizer
        self.allowsConstrained = features.has(.constrainedImpersonation)
        self.attempts = Tally("attempts", about: "requests to impersonate", in: metrics)
        self.questions = Tally("authorization_attempts", about: "authorization checks for impersonation", in: metrics)
    }

    /// The impersonated user, which is also noted for the audit log; the requester if there is no impersonation.
    /// - Throws: the denial of the narrowest mode, if none allows it.
    func user(of request: ServerRequest) async throws -> User {
        guard let wanted = try Self.wanted(request.headers) else { return request.user }
        let start = SystemWallClock().steady()
        let modes = self.allowsConstrained ? ImpersonationMode.constrained(for: request.user, as: wanted) : []
        var denials: [StatusError] = []
        for mode in modes + [.legacy] {
            if let denial = try await self.denial(of: request, as: wanted, in: mode) {
                denials.append(denial)
                continue
            }
            self.attempts.record(mode, isAllowed: true, since: start)
            let user = mode.completed(wanted)
            request.notes.audit?.impersonates(user, constraint: mode == .legacy ? nil : mode.verb)
            return user
        }
        self.attempts.record(nil, isAllowed: false, since: start)
        throw denials[0]
    }

    private func denial(of request: ServerRequest, as wanted: User, in mode: ImpersonationMode) async throws
        -> StatusError?
    {
        for step in mode.questions(for: AuthorizationRequest(request), as: wanted) {
            switch step {
            case .failure(let denial): return denial
            case .success(let question):
                let start = SystemWallClock().steady()
                let decision = try await self.authorizer.decide(question)
                self.questions.record(mode, isAllowed: decision.isAllowed, since: start)
                guard decision.isAllowed else { return question.forbidden(decision.reason) }
            }
        }
        return nil
    }

    private static func wanted(_ headers: HTTPHeaders) throws(StatusError) -> User? {
        let user = User(
            name: headers.first("impersonate-user") ?? "",
            uid: headers.first("impersonate-uid") ?? "",
            groups: headers.all("impersonate-group"),
            extra: Self.extra(headers)
        )
        guard user.name.isEmpty else { return user }
        if user.uid.isEmpty, user.groups.isEmpty, user.extra.isEmpty { return nil }
        func braced(_ parts: [String]) -> String { parts.isEmpty ? "(nil)" : "{\(parts.joined(separator: ", "))}" }
        func list(_ values: [String]) -> String { "[]string" + braced(values.map(GoSyntax.quoted)) }
        let extra = user.extra.sorted { $0.key < $1.key }.map { "\(GoSyntax.quoted($0.key)):\(list($0.value))" }
        throw .badRequest(
            "requested &user.DefaultInfo{Name:\"\", UID:\(GoSyntax.quoted(user.uid)), Groups:\(list(user.groups)), "
                + "Extra:map[string][]string\(braced(extra))} without impersonating a user name"
        )
    }

    private static func extra(_ headers: HTTPHeaders) -> TextMap<[String]> {
        var extra = TextMap<[String]>()
        for (name, value) in headers where name.hasPrefix(Self.extraPrefix) {
            let key = PercentEncoding.decode(name.dropFirst(Self.extraPrefix.count))
            extra[key, default: []].append(value)
        }
        return extra
    }
}

extension Impersonation {
    /// The count and the durations of one kind of decision.
    private struct Tally: Sendable {
        private let counts: Metric<Int>
        private let durations: Metric<Histogram>

        init(_ name: String, about subject: String, in metrics: MetricRegistry) {
            let name = "apiserver_impersonation_\(name)"
            let labels = ["decision", "mode"]
            self.counts = metrics.counter("\(name)_total", help: "Number of \(subject).", labels: labels)
            self.durations = metrics.histogram(
                "\(name)_duration_seconds",
                help: "Time to decide \(subject).",
                labels: labels,
                bounds: Histogram.bounds(from: 0.001, factor: 2, count: 15)
            )
        }

        func record(_ mode: ImpersonationMode?, isAllowed: Bool, since start: Instant) {
            let labels = [isAllowed ? "allowed" : "denied", mode?.rawValue ?? ""]
            self.counts.add(to: labels)
            self.durations.record(SystemWallClock().steady() - start, for: labels)
        }
    }
}
