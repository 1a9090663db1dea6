/// The declared functions and their overloads.
struct CELDeclarations: Sendable {
    private(set) var functions: [String: [CELOverload]] = [:]

    /// Adds declarations from text. Each line is `name(types) result`, with further overloads separated by `|`. A
    /// method has a dot before its name, and its target is the first type. A type in capital letters is a type
    /// parameter.
    mutating func add(_ text: String) {
        for line in text.split(separator: "\n") {
            var reader = CELDeclarationReader(line)
            let (name, overloads) = reader.line()
            self.functions[name, default: []] += overloads
        }
    }

    /// True if a qualified name is that of a function: `sets.contains`.
    func isFunction(_ name: String) -> Bool { self.functions[name] != nil }

    static let standard: CELDeclarations = {
        var declarations = CELDeclarations()
        declarations.add(Self.language)
        declarations.add(Self.extensions)
        declarations.add(Self.networks)
        return declarations
    }()
}
