import Foundation
import TestSupport

/// An answer to a plain HTTP request, asked for with curl as monitoring would.
struct PlainAnswer: Sendable {
    static let path = "/usr/bin/curl"
    static var isInstalled: Bool { FileManager.default.isExecutableFile(atPath: Self.path) }

    var status: Int
    var type: String
    /// The methods that a rejection names.
    var allowed: String
    var text: String

    /// What a port of this machine answers to a body of JSON within so many seconds; a stream is left then.
    static func post(_ path: String, _ port: Int, _ body: String, seconds: Int = 20) async throws -> PlainAnswer {
        try await Self.get(path, port, method: "POST", seconds: seconds, others: ["-d", body])
    }

    /// What a port of this machine answers.
    static func get(
        _ path: String,
        _ port: Int,
        method: String = "GET",
        seconds: Int = 20,
        others: [String] = []
    ) async throws -> PlainAnswer {
        let format = "\n%{http_code}\n%{content_type}\n%header{allow}"
        let url = "http://127.0.0.1:\(port)\(path)"
        let arguments = ["-s", "-m", "\(seconds)", "-X", method, "-w", format] + others + [url]
        let text = try await TestProgram(Self.path, arguments, errors: .inherited).run().text
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        return PlainAnswer(
            status: lines.dropLast(2).last.flatMap { Int($0) } ?? 0,
            type: lines.dropLast().last.map(String.init) ?? "",
            allowed: lines.last.map(String.init) ?? "",
            text: lines.dropLast(3).joined(separator: "\n")
        )
    }
}
