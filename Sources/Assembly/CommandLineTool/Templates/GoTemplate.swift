internal import ClientSession
internal import Core
internal import Documents

/// The template of `-o go-template`, in the language of Go's `text/template`.
struct GoTemplate: Sendable {
    indirect enum Operand: Sendable {
        case literal(JSONValue)
        /// A variable; the current value is the one named `.`.
        case variable(String)
        case fields(Operand, [String])
        case call(String, [Operand])
    }

    /// A value, and the variables that receive it.
    struct Pipeline: Sendable {
        var variables: [String] = []
        var declares = false
        var value: Operand
    }

    enum Node: Sendable {
        case text(String)
        case action(Pipeline)
        /// `if`, `with` or `range`.
        case control(String, Pipeline, body: [Node], otherwise: [Node])
        /// `break` or `continue`.
        case jump(String)
        case template(String, Pipeline)
    }

    /// The limit on nested actions and on templates that call each other.
    static let depthMax = 64

    private let nodes: [Node]
    private let definitions: TextMap<[Node]>

    /// - Throws: `CommandError` that names the part which is wrong.
    init(_ text: String) throws {
        var parser = GoTemplateParser(text)
        do {
            self.nodes = try parser.parse()
        } catch {
            throw CommandError("error parsing template \(text), \(error)")
        }
        self.definitions = parser.definitions
    }

    func text(for value: JSONValue) throws -> String {
        var execution = Execution(definitions: self.definitions)
        do {
            try execution.run(self.nodes, binding: [("$", value), (".", value)])
        } catch {
            throw CommandError("error executing template: \(error)")
        }
        return execution.output
    }

    private struct Execution {
        let definitions: TextMap<[Node]>
        var output = ""
        var variables: [(name: String, value: JSONValue)] = []
        var depth = 0
        /// The `break` or `continue` that is on its way to the nearest `range`.
        var jump: String?

        mutating func run(_ nodes: [Node], binding: [(name: String, value: JSONValue)] = []) throws {
            guard self.depth < GoTemplate.depthMax else { throw CommandError("templates are nested too deeply") }
            let outer = self.variables.count
            self.variables += binding
            self.depth += 1
            for node in nodes where self.jump == nil { try self.run(node) }
            self.depth -= 1
            self.variables.removeSubrange(outer...)
        }

        private mutating func run(_ node: Node) throws {
            switch node {
            case .text(let text): self.output += text
            case .jump(let word): self.jump = word
            case .action(let pipeline):
                let value = try self.value(pipeline.value)
                guard let name = pipeline.variables.first else {
                    return self.output += value == .null ? "<no value>" : value.plainText
                }
                if pipeline.declares {
                    self.variables.append((name, value))
                } else {
                    self.variables[try self.place(of: name)].value = value
                }
            case .template(let name, let pipeline):
                guard let body = self.definitions[name] else { throw CommandError("template \"\(name)\" not defined") }
                let value = try self.value(pipeline.value)
                try self.run(body, binding: [("$", value), (".", value)])
            case .control(let word, let pipeline, let body, let otherwise):
                let value = try self.value(pipeline.value)
                let named = pipeline.variables.map { (name: $0, value: value) }
                guard GoTemplateFunctions.isTrue(value) else { return try self.run(otherwise, binding: named) }
                guard word == "range" else {
                    return try self.run(body, binding: named + (word == "with" ? [(".", value)] : []))
                }
                guard value.array != nil || value.object != nil else {
                    throw CommandError("range can't iterate over \(value.plainText)")
                }
                let entries: [[JSONValue]] =
                    value.array?.enumerated().map { [$1, .integer(Int64($0))] }
                    ?? value.members("").map { [$0.value, .string($0.key)] }
                for entry in entries {
                    try self.run(
                        body,
                        binding: zip(pipeline.variables.reversed(), entry).map { ($0, $1) } + [(".", entry[0])]
                    )
                    if self.jump.take() == "break" { break }
                }
            }
        }

        private func place(of name: String) throws -> Int {
            guard let place = self.variables.lastIndex(where: { $0.name == name }) else {
                throw CommandError("undefined variable \"\(name)\"")
            }
            return place
        }

        private func value(_ operand: Operand) throws -> JSONValue {
            switch operand {
            case .literal(let value): return value
            case .variable(let name): return self.variables[try self.place(of: name)].value
            case .fields(let base, let names):
                return try names.reduce(self.value(base)) { holder, name in
                    guard holder.object != nil || holder == .null else {
                        throw CommandError("can't evaluate field \(name) in type \(holder.kindName)")
                    }
                    return holder[name] ?? .null
                }
            case .call(let name, let operands) where name == "and" || name == "or":
                var last = JSONValue.null
                for operand in operands {
                    last = try self.value(operand)
                    if GoTemplateFunctions.isTrue(last) == (name == "or") { break }
                }
                return last
            case .call(let name, let operands): return try GoTemplateFunctions.call(name, try operands.map(self.value))
            }
        }
    }
}
