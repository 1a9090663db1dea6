import Documents
import Foundation
import TestPaths

/// A file of requests with kube-apiserver's answers, in the form that `Transcripts/README.md` describes.
struct ParityRecording {
    struct Exchange {
        var request: String
        var answer = JSONValue.null
        /// Our status code and the reason, where our answer is known to be another.
        var deviation: String?
    }

    static let folder = Repository.root.appending(path: "Tests/APIServerTests/Parity/Transcripts")

    var exchanges: [Exchange] = []
    private let file: URL

    init(_ name: String) throws {
        self.file = Self.folder.appending(path: "\(name).txt")
        for line in try Data(contentsOf: self.file).split(separator: UInt8(ascii: "\n")) {
            let rest = Array(line.dropFirst(2))
            let last = self.exchanges.count - 1
            switch line.first {
            case UInt8(ascii: "="): self.exchanges[last].answer = try JSONParser.parse(rest)
            case UInt8(ascii: "!"): self.exchanges[last].deviation = String(decoding: rest, as: UTF8.self)
            default: self.exchanges.append(Exchange(request: String(decoding: line, as: UTF8.self)))
            }
        }
    }

    /// The names of all transcripts.
    static func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
            .filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(".txt".count)) }.sorted()
    }

    func write() throws {
        let texts = self.exchanges.map { exchange in
            "\(exchange.request)\n= \(exchange.answer.text)\n" + (exchange.deviation.map { "! \($0)\n" } ?? "")
        }
        try texts.joined(separator: "\n").write(to: self.file, atomically: true, encoding: .utf8)
    }
}
