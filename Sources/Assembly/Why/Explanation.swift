internal import ClientSession
package import Documents
internal import Ingress

/// The result of an investigation.
package struct Explanation {
    var causes: [Cause]
    /// The sentence for when there are no causes.
    var verdict: String
    /// The things that were looked at, as the end of a sentence.
    var checked: String
    /// The things that could not be read.
    package var gaps: [String] = []
    /// The treatment of its annotations, if the subject is one Ingress that Martlet serves.
    var annotations: [AnnotationVerdict] = []

    /// True if no cause was found.
    package var isWell: Bool { self.causes.isEmpty }

    /// Returns the form for programs and the dashboard.
    /// - Parameter program: the words with which a suggested command begins.
    package func json(program: [String]) -> JSONValue {
        var object: JSONObject = [
            "causes": .array(self.causes.map { $0.json(program: program) }),
            "checked": .string(self.checked), "unread": JSONValue(strings: self.gaps),
        ]
        if !self.annotations.isEmpty { object["annotations"] = .array(self.annotations.map(\.json)) }
        return .object(object)
    }

    /// Returns the form for people, which does not list the gaps.
    /// - Parameters:
    ///   - namespace: the namespace that goes without saying.
    ///   - program: the words with which a suggested command begins.
    package func lines(in namespace: String?, program: [String]) -> [String] {
        let texts = Cause.merged(self.causes, in: namespace).map { $0.lines(in: namespace, program: program) }
        let verdict = TerminalText.clean(self.verdict) + (self.gaps.isEmpty ? "." : ", as far as could be read.")
        let lines = texts.isEmpty ? [verdict, "Checked: \(self.checked)."] : Array(texts.joined(separator: [""]))
        return self.annotations.isEmpty ? lines : lines + ["", "Annotations:"] + self.annotations.map(\.line)
    }
}
