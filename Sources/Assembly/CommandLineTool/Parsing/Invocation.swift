internal import ArgumentParser
internal import ClientSession
internal import Core

/// A command line in kubectl's syntax, which allows more than the argument parser's: flags before the command's name,
/// `-oyaml`, `--wait=false` and `--tail -1`.
struct Invocation {
    /// The options whose value can only follow an equals sign, and the value that they have without one.
    private static let bareValues: TextMap = ["cascade": "background", "dry-run": "client", "validate": "strict"]
    /// kubectl's switches that are always on here, with the commands that lack them; no commands stand for all.
    private static let alwaysOn: TextMap<[String]> = [
        "allow-missing-template-keys": [], "overwrite": ["apply", "set env"], "openapi-patch": ["apply"],
        "server-print": ["get"], "merge": ["config view"], "wait": ["replace"],
        "use-protocol-buffers": ["top node", "top pod"],
    ]
    /// The argument parser's request for a description of all commands, from which the manual page is made.
    private static let dumpFlag = "--experimental-dump-help"

    /// The command that the line names, which may be a group of others.
    private(set) var named: any ParsableCommand.Type = MctlCommand.self
    /// The names of that command and of its parents, without the program's.
    private(set) var path: [String] = []
    /// All other words.
    private(set) var words: [String] = []
    /// The word that stands where a command's name could, and is none.
    private var stranger: String?
    /// The place of that word among the arguments.
    private(set) var strangerIndex: Int?

    init(_ arguments: [String]) {
        var rest = arguments.first == "help" ? (arguments + ["--help"]).dropFirst() : arguments[...]
        while let word = rest.first, word != "--", !self.named.configuration.subcommands.isEmpty {
            if let next = self.subcommand(word) {
                self.named = next
                self.path.append(next._commandName)
                rest.removeFirst()
            } else if word.hasPrefix("-") {
                let following = rest.dropFirst().first ?? "-"
                let isName = following.hasPrefix("-") || self.subcommand(following) != nil
                let table = self.named.configuration.defaultSubcommand.map { FlagTable($0) } ?? .global
                let hasValue = table.awaitingValue(word) != nil || (!isName && !word.contains("="))
                self.words += rest.prefix(hasValue ? 2 : 1)
                rest = rest.dropFirst(hasValue ? 2 : 1)
            } else {
                self.stranger = word
                self.strangerIndex = rest.startIndex
                break
            }
        }
        self.words += rest
    }

    /// The command to run.
    var command: any ParsableCommand.Type { self.named.configuration.defaultSubcommand ?? self.named }

    /// True if the line names a command that does not exist.
    var isUnknown: Bool { self.stranger != nil && self.named.configuration.defaultSubcommand == nil }

    /// The command's help. The flags that all commands have come last.
    var help: String {
        guard !self.words.contains(Self.dumpFlag) else { return MctlCommand._dumpHelp() }
        let sections = MctlCommand.helpMessage(for: self.named).trimmed.parts("\n\n")
        let common = sections.filter { $0.hasPrefix("CONNECTION:") }
        return (sections.filter { !common.contains($0) } + common).joined(separator: "\n\n")
    }

    private var fullName: String { ([ClientProgram.name] + self.path).joined(separator: " ") }

    /// Gives a flag a value unless the command line has one. Throws if the command lacks the flag.
    mutating func setDefault(_ value: String, of flag: String) throws {
        guard FlagTable(self.command).takesValue[flag] != nil else {
            throw CommandError("kuberc: invalid flag \(flag) for command \(self.path.joined(separator: " "))")
        }
        let given = try self.arguments().prefix { $0 != "--" }.map { $0.cut(at: "=").head }
        // A switch that is turned off leaves no argument, but it overrides the default by coming later.
        if !given.contains("--\(flag)") { self.words.insert("--\(flag)=\(value)", at: 0) }
    }

    /// Returns the command with its flags; nil if help is to be printed instead.
    func parse() throws -> (any AsyncParsableCommand)? {
        if self.isUnknown, let stranger = self.stranger { throw self.unknown(stranger) }
        guard self.command.configuration.subcommands.isEmpty else { return nil }
        let arguments = try self.arguments()
        guard !arguments.prefix(while: { $0 != "--" }).contains("--help") else { return nil }
        do {
            return try self.command.parse(arguments) as? any AsyncParsableCommand
        } catch {
            throw self.misuse(self.command.message(for: error))
        }
    }

    /// Returns the words in the argument parser's syntax.
    func arguments() throws -> [String] {
        guard self.words.contains(where: { $0.hasPrefix("-") }) else { return self.words }
        let table = FlagTable(self.command)
        var rest = self.words[...]
        var result = [String]()
        var switches = TextMap<Bool>()
        while let word = rest.first, word != "--" {
            rest.removeFirst()
            guard word.hasPrefix("-"), word != "-" else {
                result.append(word)
                continue
            }
            for (name, joined) in try self.flags(in: word, table) {
                if table.takesValue[name] == true {
                    guard let value = joined ?? Self.bareValues[name] ?? rest.popFirst() else {
                        let flag = word.hasPrefix("--") ? word : "'\(word.suffix(1))' in -\(word.suffix(1))"
                        throw self.misuse("flag needs an argument: \(flag)")
                    }
                    // A blank selector, as from two empty variables, must not pass for one that selects everything.
                    let isBlank = name.hasSuffix("selector") && value.allSatisfy(\.isWhitespace)
                    result += value.isEmpty || isBlank ? ["--\(name)", ""] : ["--\(name)=\(value)"]
                } else if let isOn = GoSyntax.bool(joined ?? "true") {
                    switches[name] = isOn
                } else {
                    throw self.misuse("invalid argument \"\(joined ?? "")\" for \"--\(name)\" flag: use true or false")
                }
            }
        }
        let names = switches.map { $0.value ? $0.key : "no-" + $0.key }.filter { table.takesValue[$0] != nil }
        return names.sorted().map { "--" + $0 } + result + rest
    }

    /// Splits a word such as `--output=json` or `-itcweb` into long names, and the value that is joined to the last.
    private func flags(in word: String, _ table: FlagTable) throws -> [(name: String, value: String?)] {
        if word.hasPrefix("--") {
            let (name, value) = String(word.dropFirst(2)).cut(at: "=")
            guard table.takesValue[name] == nil else { return [(name, value)] }
            guard let commands = Self.alwaysOn[name],
                commands.isEmpty || commands.contains(self.path.joined(separator: " "))
            else { throw self.misuse("unknown flag: --\(name)") }
            guard GoSyntax.bool(value ?? "true") == true else { throw self.misuse("--\(name) can only be true") }
            return []
        }
        var rest = word.dropFirst()
        var flags = [(name: String, value: String?)]()
        while !rest.isEmpty {
            guard let name = table.letters[String(rest.prefix(1))] else {
                throw self.misuse("unknown shorthand flag: '\(rest.prefix(1))' in -\(rest)")
            }
            rest = rest.dropFirst()
            if rest.hasPrefix("=") || (table.takesValue[name] == true && !rest.isEmpty) {
                return flags + [(name, String(rest.trimmingPrefix("=")))]
            }
            flags.append((name, nil))
        }
        return flags
    }

    private func subcommand(_ word: String) -> (any ParsableCommand.Type)? {
        self.named.configuration.subcommands.first {
            $0._commandName == word || $0.configuration.aliases.contains(word)
        }
    }

    private func misuse(_ message: String) -> CommandError {
        CommandError("\(message)\nSee '\(self.fullName) --help' for usage.")
    }

    private func unknown(_ word: String) -> CommandError {
        let names = self.named.configuration.subcommands.map { $0._commandName }
        let close = (Spelling.similar(to: word, among: names) + names.filter { $0.hasPrefix(word) }).distinct
        let hint = close.isEmpty ? "" : "\n\nDid you mean this?\n" + close.map { "\t" + $0 }.joined(separator: "\n")
        return CommandError("unknown command \"\(word)\" for \"\(self.fullName)\"\(hint)")
    }
}
