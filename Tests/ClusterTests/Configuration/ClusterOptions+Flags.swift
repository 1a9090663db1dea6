import ArgumentParser
import Settings

@testable import MartletCommands
@testable import NodeConfiguration

extension ClusterOptions {
    /// The options of a node whose saved settings are these.
    init(flags: [String: String]) throws { try self.init(NodeRecord(flags: flags)) }

    /// The options of a new node with this command line.
    init(arguments line: String) throws { try self.init(NodeRecord(settings: NodeDocument(arguments: line))) }

    var flags: [String: String] { self.record.flags }
}

extension NodeDocument {
    /// The settings of a command line, whose words are separated by spaces.
    /// `--flag=` stands for an empty value.
    init(arguments line: String) throws {
        let words = line.parts(" ").flatMap { word in
            word.firstIndex(of: "=") == word.indices.last ? [String(word.dropLast()), ""] : [word]
        }
        self = try NodeFlags.parse(words).document
    }
}
