internal import ArgumentParser
internal import Core
internal import Documents

/// The flags that a command declares.
struct FlagTable {
    /// True for each long name that takes a value, and false for a Boolean flag.
    private(set) var takesValue = TextMap<Bool>()
    /// The long name of each letter.
    private(set) var letters = TextMap<String>()

    /// The flags that may stand before a command's name.
    static let global = FlagTable(GlobalOptions.self)

    init(_ command: any ParsableArguments.Type) {
        for argument in (try? JSONParser.parse(command._dumpHelp()))?.list("command.arguments") ?? [] {
            let names = argument.list("names")
            let long = names.filter { $0["kind"] == "long" }.map { $0.text("name") }
            for name in long { self.takesValue[name] = argument["kind"] == "option" }
            for name in names where name["kind"] == "short" { self.letters[name.text("name")] = long.first }
        }
    }

    /// Returns the long name of a word that is a flag without its value, such as `-n`; nil for any other word.
    func awaitingValue(_ word: String) -> String? {
        guard word.hasPrefix("-") else { return nil }
        let name = word.hasPrefix("--") ? String(word.dropFirst(2)) : self.letters[String(word.dropFirst())]
        return name.flatMap { self.takesValue[$0] == true ? $0 : nil }
    }
}
