internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Reads the text of a `GoTemplate`.
struct GoTemplateParser {
    typealias Node = GoTemplate.Node

    /// The templates that `define` has named.
    private(set) var definitions = TextMap<[Node]>()
    private var scanner: TemplateScanner
    private var depth = 0

    init(_ text: String) { self.scanner = TemplateScanner(text) }

    mutating func parse() throws -> [Node] {
        let (nodes, ending) = try self.list()
        if let ending { throw CommandError("unexpected {{\(ending)}}") }
        return nodes
    }

    /// Reads nodes up to the word `end` or `else`, which it returns, or to the end of the text.
    private mutating func list() throws -> (nodes: [Node], ending: String?) {
        var nodes: [Node] = []
        while true {
            var text = Array(self.scanner.take(until: "{{").utf8)
            let hasAction = self.scanner.skip("{{")
            if self.scanner.skip("- ") || self.scanner.skip("-\n") {
                while text.last.map(TemplateScanner.isSpace) == true { text.removeLast() }
            }
            nodes.append(.text(String(decoding: text, as: UTF8.self)))
            guard hasAction else { return (nodes, nil) }
            if let ending = self.keyword(among: ["end", "else"]) { return (nodes, ending) }
            if let node = try self.action() { nodes.append(node) }
        }
    }

    private mutating func action() throws -> Node? {
        if let word = self.keyword(among: ["if", "with", "range"]) { return try self.control(word) }
        var node: Node?
        if self.scanner.skip("/*") {
            _ = (self.scanner.take(until: "*/"), self.scanner.skip("*/"))
        } else if let word = self.keyword(among: ["break", "continue"]) {
            node = .jump(word)
        } else if let word = self.keyword(among: ["define", "template"]) {
            guard let name = try self.scanner.takeQuoted() else { throw CommandError("\(word) needs a name in quotes") }
            if word == "define" {
                self.definitions[name] = try self.nested { try $0.lastBlock() }
                return nil
            }
            node = .template(
                name,
                self.isAtCommandEnd() ? GoTemplate.Pipeline(value: .literal(.null)) : try self.pipeline()
            )
        } else {
            node = .action(try self.pipeline())
        }
        try self.close()
        return node
    }

    private mutating func control(_ word: String) throws -> Node {
        try self.nested { parser in
            let pipeline = try parser.pipeline()
            try parser.close()
            let (body, ending) = try parser.list()
            var otherwise: [Node] = []
            if ending == nil {
                throw CommandError("{{\(word)}} has no {{end}}")
            } else if ending == "end" {
                try parser.close()
            } else if let next = parser.keyword(among: ["if", "with"]) {
                otherwise = [try parser.control(next)]
            } else {
                otherwise = try parser.lastBlock()
            }
            return .control(word, pipeline, body: body, otherwise: otherwise)
        }
    }

    /// Reads the rest of the current action, and all up to and including `{{end}}`.
    private mutating func lastBlock() throws -> [Node] {
        try self.close()
        let (nodes, ending) = try self.list()
        guard ending == "end" else { throw CommandError("expected {{end}}") }
        try self.close()
        return nodes
    }

    private mutating func close() throws {
        self.scanner.skipSpace()
        if self.scanner.skip("-}}") { return self.scanner.skipSpace() }
        guard self.scanner.skip("}}") else { throw CommandError("unclosed action") }
    }

    private mutating func pipeline() throws -> GoTemplate.Pipeline {
        let start = self.scanner
        var variables: [String] = []
        repeat {
            self.scanner.skipSpace()
            if self.scanner.skip("$") { variables.append("$" + self.name()) }
            self.scanner.skipSpace()
        } while self.scanner.skip(",")
        let declares = self.scanner.skip(":=")
        if !declares, !self.scanner.skip("=") {
            self.scanner = start
            variables = []
        }
        var value = try self.command(piped: [])
        for _ in 0..<GoTemplate.depthMax where self.scanner.skip("|") { value = try self.command(piped: [value]) }
        return GoTemplate.Pipeline(variables: variables, declares: declares, value: value)
    }

    private mutating func command(piped: [GoTemplate.Operand]) throws -> GoTemplate.Operand {
        guard !self.isAtCommandEnd() else { throw CommandError("missing value for command") }
        let first = try self.operand()
        var arguments: [GoTemplate.Operand] = []
        while !self.isAtCommandEnd() { arguments.append(try self.operand()) }
        if arguments.isEmpty, piped.isEmpty { return first }
        guard case .call(let name, let own) = first, own.isEmpty else {
            throw CommandError("can't give argument to non-function")
        }
        return .call(name, arguments + piped)
    }

    private mutating func operand() throws -> GoTemplate.Operand {
        if let text = try self.scanner.takeQuoted() { return .literal(.string(text)) }
        var operand = GoTemplate.Operand.variable(".")
        if self.scanner.skip("(") {
            operand = try self.nested { try $0.pipeline().value }
            guard self.scanner.skip(")") else { throw CommandError("unclosed left paren") }
        } else if self.scanner.skip("$") {
            operand = .variable("$" + self.name())
        } else if !self.scanner.isAt(".") {
            let word = self.scanner.take { !TemplateScanner.isSpace($0) && !"()|}".utf8.contains($0) }
            if let value = try? JSONParser.parse(word == "nil" ? "null" : word) { return .literal(value) }
            guard GoTemplateFunctions.names.contains(word) else {
                throw CommandError("function \"\(word)\" not defined")
            }
            return .call(word, [])
        }
        var names: [String] = []
        while self.scanner.skip("."), let name = self.name().nonEmpty { names.append(name) }
        return .fields(operand, names)
    }

    private mutating func isAtCommandEnd() -> Bool {
        self.scanner.skipSpace()
        return self.scanner.isAtEnd || ["}", "-}}", "|", ")"].contains(where: self.scanner.isAt)
    }

    private mutating func name() -> String {
        self.scanner.take { NameRules.isAlphanumeric($0) || $0 == UInt8(ascii: "_") || $0 >= 0x80 }
    }

    /// Consumes the next word if it is one of these.
    private mutating func keyword(among words: [String]) -> String? {
        self.scanner.skipSpace()
        let start = self.scanner
        let word = self.name()
        guard words.contains(word) else {
            self.scanner = start
            return nil
        }
        self.scanner.skipSpace()
        return word
    }

    private mutating func nested<Result>(_ body: (inout Self) throws -> Result) throws -> Result {
        guard self.depth < GoTemplate.depthMax else { throw CommandError("actions are nested too deeply") }
        self.depth += 1
        defer { self.depth -= 1 }
        return try body(&self)
    }
}
