/// Something that needs attention, as the preflight checks, `martlet status` and `martlet check` report it.
package struct Finding: Hashable, Sendable {
    package var kind: Kind
    /// The problem that was seen.
    package var what: String
    /// Its likely cause; nil if `what` names it.
    package var cause: String?
    /// The steps that fix it, in order; none if `what` names them.
    package var steps: [RemedyStep]

    package init(_ kind: Kind, _ what: String, cause: String? = nil, steps: [RemedyStep] = []) {
        self.kind = kind
        self.what = what
        self.cause = cause
        self.steps = steps
    }

    /// Makes a finding whose remedy takes a person's judgement.
    package init(_ kind: Kind, _ what: String, cause: String? = nil, remedy: String) {
        self.init(kind, what, cause: cause, steps: [.manual(remedy)])
    }

    /// The steps as a sentence. It is derived from them, so that people and programs get the same advice.
    var remedy: String? { RemedyStep.sentence(self.steps) }

    /// The lines for a terminal.
    package var lines: [String] {
        let details = [self.cause.map { "Cause: \($0)" }, self.remedy.map { "Fix:   \($0)" }]
        return ["  ✗ \(self.what)"] + details.compactMap(\.self).map { "      \($0)" }
    }

    /// The whole finding on one line, for an error or an event.
    package var message: String { [self.what, self.cause, self.remedy].compactMap(\.self).joined(separator: "; ") }

    /// The same finding, as one of a node among several.
    package func on(_ node: String) -> Finding {
        Finding(self.kind, "\(node): \(self.what)", cause: self.cause, steps: self.steps.map { $0.on(node) })
    }
}

extension Finding: Codable {
    private enum CodingKeys: CodingKey {
        case kind, what, cause, remedy, steps
    }

    /// Also reads the findings of other versions, which may have other kinds, or only a sentence for a remedy.
    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        let remedy = try fields.decodeIfPresent(String.self, forKey: .remedy)
        self.init(
            (try? fields.decode(Kind.self, forKey: .kind)) ?? .other,
            try fields.decode(String.self, forKey: .what),
            cause: try fields.decodeIfPresent(String.self, forKey: .cause),
            steps: (try? fields.decode([RemedyStep].self, forKey: .steps)) ?? remedy.map { [.manual($0)] } ?? []
        )
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(self.kind, forKey: .kind)
        try fields.encode(self.what, forKey: .what)
        try fields.encodeIfPresent(self.cause, forKey: .cause)
        try fields.encodeIfPresent(self.remedy, forKey: .remedy)
        try fields.encode(self.steps, forKey: .steps)
    }
}
