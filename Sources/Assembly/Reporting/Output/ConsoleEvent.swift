internal import FoundationEssentials

/// One thing that a command or a starting node tells its user. People get its `line`, and another `martlet` gets the
/// value itself, so that no decision depends on the wording of a message. `EventStream` carries it.
package struct ConsoleEvent: Equatable, Sendable {
    /// The sort of message.
    package enum Kind: String, Sendable {
        case text, note, warning
        /// A step has been running for a long time.
        case stepSlow
        case stepDone, stepFailed
        /// The error with which the command ends.
        case failure
    }

    /// The subjects that another process picks out.
    package enum Topic: String, Sendable {
        /// The outcome of a restore for the node's volumes and its former data.
        case restoredData
        /// A restore has left volumes as they were.
        case keptVolumes
        /// A backup lacks a volume, because its node has no data for it.
        case missingVolume
        /// The failure is for lack of space on a disk.
        case fullDisk
        /// The workload of `martlet up --sample`.
        case sample
    }

    package var kind: Kind
    /// The message, without the word or the mark that its kind has on a terminal.
    package var text: String
    package var topic: Topic?
    /// The name of the step that it is about.
    package var step: String?
    /// The arguments of the `martlet` command that `text` spells out, for a command that prints one as its result.
    package var arguments: [String]?

    package init(_ kind: Kind, _ text: String, about topic: Topic? = nil) {
        self.kind = kind
        self.text = text
        self.topic = topic
    }

    /// Makes the result of a command that prints a `martlet` command with these arguments. They need no quotes.
    package init(command arguments: [String]) {
        self.init(.text, (["martlet"] + arguments).joined(separator: " "))
        self.arguments = arguments
    }

    /// Makes the event for the error with which a command ends.
    package init(failure error: any Error, text: String) {
        self.init(.failure, text, about: BootstrapError.isForLackOfSpace(error) ? .fullDisk : nil)
    }

    /// The text for a terminal or a log.
    package var line: String {
        switch self.kind {
        case .text: self.text
        case .note: "Note: \(self.text)"
        case .warning: "Warning: \(self.text)"
        case .failure: "Error: \(self.text)"
        case .stepSlow: "  … \(self.text)"
        case .stepDone: "  ✓ \(self.text)"
        case .stepFailed: "  ✗ \(self.text)"
        }
    }
}

extension ConsoleEvent {
    /// The JSON object. Fields may be added to it; any other change needs a new `EventStream.version`.
    private struct Message: Codable {
        var martletEvent: Int
        var kind: String
        var text: String
        var topic: String?
        var step: String?
        var arguments: [String]?
    }

    /// Reads a line of another `martlet`'s output, without its line feed. One that is no event of this version is plain
    /// text, as is an event of an unknown kind.
    package init(decoding line: ArraySlice<UInt8>) {
        guard line.first == UInt8(ascii: "{"), let message = try? JSONDecoder().decode(Message.self, from: Data(line)),
            message.martletEvent == EventStream.version
        else {
            self.init(.text, String(decoding: line, as: UTF8.self))
            return
        }
        self.init(Kind(rawValue: message.kind) ?? .text, message.text, about: message.topic.flatMap(Topic.init))
        self.step = message.step
        self.arguments = message.arguments
    }

    /// The event as one line of JSON, with its line feed.
    var encoded: [UInt8] {
        let message = Message(
            martletEvent: EventStream.version,
            kind: self.kind.rawValue,
            text: self.text,
            topic: self.topic?.rawValue,
            step: self.step,
            arguments: self.arguments
        )
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        // Strings and numbers can always be encoded.
        return Array((try? encoder.encode(message)) ?? Data()) + [UInt8(ascii: "\n")]
    }
}
