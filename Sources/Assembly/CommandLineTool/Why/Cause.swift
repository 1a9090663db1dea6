internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// One link in the chain from an object that is unwell to the thing to change.
struct Cause {
    /// The object: `pod/web`.
    var object: String
    var namespace: String?
    /// A word for programs, such as `SelectorMatchesNothing`.
    var reason: String
    var message: String
    /// Quotations from events and logs.
    var details: [String] = []
    /// The arguments of the command that mends it, in which words in capitals are for the user to fill in.
    var fix: [String]?
    var causes: [Cause] = []

    /// - Parameter fix: the arguments of that command, without the object's namespace.
    init(
        _ object: some NamedObject,
        _ reason: String,
        message: String,
        details: [String] = [],
        fix: [String]? = nil,
        causes: [Cause] = []
    ) {
        self.object = object.shortTitle
        self.namespace = object.namespace
        self.reason = reason
        self.message = message
        self.details = details.filter { !$0.isEmpty }
        self.causes = causes
        self.fix = fix.map { (object.namespace.map { ["-n", $0] } ?? []) + $0 }
    }

    /// The ends of the chains that begin here.
    var roots: [Cause] { self.causes.isEmpty ? [self] : self.causes.flatMap(\.roots) }

    /// - Parameter program: the words with which a command begins.
    func json(program: [String]) -> JSONValue {
        [
            "object": .string(self.object), "namespace": self.namespace.map(JSONValue.string) ?? .null,
            "reason": .string(self.reason), "message": .string(self.message),
            "details": JSONValue(strings: self.details), "fix": self.command(program).map(JSONValue.string) ?? .null,
            "causes": .array(self.causes.map { $0.json(program: program) }),
        ]
    }

    /// - Parameter namespace: the namespace that goes without saying.
    func lines(in namespace: String?, program: [String], indent: String = "") -> [String] {
        let style = TerminalStyle.output
        let inner = indent + "  "
        let clean = Self.clean
        let title = clean(self.object + (self.namespace.flatMap { $0 == namespace ? nil : " in \($0)" } ?? ""))
        let message = self.causes.isEmpty ? style.paint(clean(self.message), .red) : clean(self.message)
        var lines = ["\(indent)\(indent.isEmpty ? "" : "└ ")\(style.paint(title, .bold)): \(message)"]
        lines += self.details.map { inner + style.paint("> " + clean(String($0.prefix(600))), .faint) }
        if let fix = self.command(program) { lines.append("\(inner)Fix: \(style.paint(clean(fix), .green))") }
        return lines
            + self.causes.flatMap { $0.lines(in: self.namespace ?? namespace, program: program, indent: inner) }
    }

    /// Blanks the characters with which an object's text could control the terminal, or reorder what it shows.
    static func clean(_ text: String) -> String {
        text.unicodeScalars.map { [.control, .format].contains($0.properties.generalCategory) ? " " : String($0) }
            .joined()
    }

    private func command(_ program: [String]) -> String? {
        self.fix.map { (program + $0).map(Self.quoted).joined(separator: " ") }
    }

    /// Quotes a word for the shell, since parts of a command come from objects that others have written.
    static func quoted(_ word: String) -> String {
        let isPlain =
            !word.isEmpty && word.utf8.allSatisfy { NameRules.isAlphanumeric($0) || "-_./=:,".utf8.contains($0) }
        return isPlain ? word : "'" + word.replacing("'", with: #"'\''"#) + "'"
    }
}

extension NamedObject {
    /// The title, without the group of a built-in kind: `deployment/web`.
    var shortTitle: String {
        self.resource.schema == nil ? self.title : "\(self.resource.kind.lowercased())/\(self.name)"
    }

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

extension String {
    /// The text between two marks; nil if the first is missing.
    func between(_ start: String, _ end: String) -> String? { self.cut(at: start).tail?.cut(at: end).head }
}
