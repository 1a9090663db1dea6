internal import Core
internal import Documents

/// Makes the conditions of one object's status.
struct ConditionWriter {
    /// A condition without its time and generation.
    struct Verdict {
        var type: String
        var isTrue: Bool
        var reason: String
        var message = ""

        /// Returns a condition that is true, with its type as its reason, unless there is a problem.
        static func of(_ type: String, unless problem: FieldProblem?) -> Verdict {
            Verdict(
                type: type,
                isTrue: problem == nil,
                reason: problem?.reason ?? type,
                message: problem?.message ?? ""
            )
        }
    }

    let generation: Int64
    let now: Instant

    /// Returns the updated conditions. Other types are kept, as is the transition time of an unchanged status.
    func conditions(_ verdicts: [Verdict], replacing old: JSONValue?) -> JSONValue {
        let old = old?.array ?? []
        let own = verdicts.map { verdict -> JSONValue in
            let status: JSONValue = verdict.isTrue ? "True" : "False"
            let since = old.first { $0["type"]?.string == verdict.type && $0["status"] == status }?[
                "lastTransitionTime"
            ]
            return [
                "type": .string(verdict.type), "status": status, "reason": .string(verdict.reason),
                "message": .string(verdict.message), "observedGeneration": .integer(self.generation),
                "lastTransitionTime": since ?? .string(TimeText.encode(seconds: self.now.secondsSinceEpoch)),
            ]
        }
        return .array(own + old.filter { other in !verdicts.contains { $0.type == other["type"]?.string } })
    }
}
