internal import ClientSession
internal import Documents
internal import History
internal import KubernetesAPI

/// One link in the chain from an object that is unwell to the thing to change.
struct Cause {
    /// Another object that lacks something, or is missing. Several chains may end at it.
    struct Culprit: Hashable {
        /// The resource's plural name.
        var type: String
        var name: String
        var namespace: String?
        /// The key that it lacks; nil if it does not exist.
        var key: String?
    }

    /// The write that has brought a problem about.
    struct Change {
        var revision: Int64
        /// Says who has changed what, and when.
        var text: String
        /// The arguments of the command that takes it back.
        var undo: [String]
    }

    let subject: any NamedObject
    var reason: Reason
    var message: String
    /// Quotations from events and logs.
    var details: [String] = []
    /// The arguments of the command that fixes it, in which words in capitals are for the user to fill in.
    var fix: [String]?
    var causes: [Cause] = []
    /// Facts that may explain a program's failure, which only its authors can be sure about.
    var clues: [String] = []
    var culprit: Culprit?
    var change: Change?
    /// The further objects whose chains end as this one does.
    var alsoAffected: [String] = []

    /// The object: `pod/web`.
    var object: String { self.subject.shortTitle }
    var namespace: String? { self.subject.namespace }

    /// - Parameter fix: the arguments of that command, without the object's namespace.
    init(
        _ object: some NamedObject,
        _ reason: Reason,
        message: String,
        details: [String] = [],
        fix: [String]? = nil,
        causes: [Cause] = [],
        culprit: Culprit? = nil
    ) {
        self.subject = object
        self.culprit = culprit
        self.reason = reason
        self.message = message
        self.details = details.filter { !$0.isEmpty }
        self.causes = causes
        self.fix = fix.map { (object.namespace.map { ["-n", $0] } ?? []) + $0 }
    }

    /// This link and all that follow it.
    var links: [Cause] { [self] + self.causes.flatMap(\.links) }

    /// The ends of the chains that begin here.
    var roots: [Cause] { self.causes.isEmpty ? [self] : self.causes.flatMap(\.roots) }

    /// Returns one chain for all that have the same ends.
    /// - Parameter namespace: the namespace that goes without saying.
    static func merged(_ chains: [Cause], in namespace: String?) -> [Cause] {
        var places: [Set<[String]>: Int] = [:]
        var merged: [Cause] = []
        for chain in chains {
            let ends = Set(chain.roots.map { [$0.reason.name, $0.culprit.map { "\($0)" } ?? $0.title(in: nil)] })
            if let place = places[ends] {
                guard chain.title(in: nil) != merged[place].title(in: nil) else { continue }
                merged[place].alsoAffected.append(chain.title(in: namespace))
            } else {
                places[ends] = merged.count
                merged.append(chain)
            }
        }
        return merged
    }

    /// - Parameter program: the words with which a command begins.
    func json(program: [String]) -> JSONValue {
        let change = self.change.map { change -> JSONValue in
            [
                "revision": .integer(change.revision), "message": .string(change.text),
                "undo": .string(Self.command(program + change.undo)),
            ]
        }
        return [
            "object": .string(self.object), "namespace": self.namespace.map(JSONValue.string) ?? .null,
            "reason": .string(self.reason.name), "message": .string(self.message),
            "details": JSONValue(strings: self.details), "clues": JSONValue(strings: self.clues),
            "fix": self.fix.map { .string(Self.command(program + $0)) } ?? .null, "change": change ?? .null,
            "causes": .array(self.causes.map { $0.json(program: program) }),
        ]
    }

    /// - Parameter namespace: the namespace that goes without saying.
    func lines(in namespace: String?, program: [String], indent: String = "") -> [String] {
        let style = TerminalStyle.output
        let inner = indent + "  "
        let clean = TerminalText.clean
        func advice(_ label: String, _ words: [String]) -> String {
            "\(inner)\(label): \(style.paint(clean(Self.command(program + words)), .green))"
        }
        let title = style.paint(clean(self.title(in: namespace)), .bold)
        let message = self.causes.isEmpty ? style.paint(clean(self.message), .red) : clean(self.message)
        var lines = ["\(indent)\(indent.isEmpty ? "" : "└ ")\(title): \(message)"]
        lines += self.details.map { inner + style.paint("> " + clean(String($0.prefix(600))), .faint) }
        lines += self.clues.map { "\(inner)Clue: \(clean($0))" }
        if let change { lines += ["\(inner)Change: \(clean(change.text))", advice("Undo", change.undo)] }
        if let fix { lines.append(advice("Fix", fix)) }
        lines += self.causes.flatMap { $0.lines(in: self.namespace ?? namespace, program: program, indent: inner) }
        guard !self.alsoAffected.isEmpty else { return lines }
        return lines + ["\(inner)Also affected: \(clean(self.alsoAffected.joined(separator: ", ")))"]
    }

    private func title(in namespace: String?) -> String {
        self.object + (self.namespace.flatMap { $0 == namespace ? nil : " in \($0)" } ?? "")
    }

    private static func command(_ words: [String]) -> String { words.map(TerminalText.quoted).joined(separator: " ") }
}

extension NamedObject {
    /// The arguments of the command that sets one field.
    /// - Parameter pointer: the field, as a JSON pointer (RFC 6901).
    func setting(_ pointer: String, to value: JSONValue) -> [String] {
        self.patching([["op": "add", "path": .string(pointer), "value": value]])
    }

    /// The arguments of the command that applies a JSON patch.
    func patching(_ operations: JSONValue) -> [String] {
        ["patch", self.shortTitle, "--type=json", "-p", operations.text]
    }
}
