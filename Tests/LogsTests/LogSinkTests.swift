import Core
import Foundation
import Logging
import Logs
import Synchronization
import Testing

struct LogSinkTests {
    private final class Lines: Sendable {
        let all = Mutex<[String]>([])

        /// The lines without their times and line feeds.
        var texts: [String] { self.all.withLock { $0 }.map { String($0.dropFirst(28).dropLast()) } }

        func sink(levels: LogLevelFile? = nil, hasPriorities: Bool = false) -> LogSink {
            LogSink(levels: levels, hasPriorities: hasPriorities) { line in
                self.all.withLock { $0.append(String(decoding: line, as: UTF8.self)) }
            }
        }
    }

    private static func line(_ format: LogFormat, _ message: String, _ fields: [String: String]) -> String {
        let time = Instant(nanosecondsSinceEpoch: 1_500_000_000)
        let line = format.line(time: time, level: .error, component: "dns", message: message, fields: fields)
        return String(decoding: line, as: UTF8.self)
    }

    @Test func foreignTextCannotForgeALine() throws {
        let text = "a\n\"b\" c=\\\u{1B}[2J\r\u{2028}\u{85}é"
        #expect(
            Self.line(.text, "m\nn", ["error": text, "z": "1", "y": ""]) == #"""
                1970-01-01T00:00:01.500000Z error dns: m\nn y="" z=1 error="a\n\"b\" c=\\\u001b[2J\u000d\u2028\u0085é"

                """#
        )
        let json = Self.line(.json, text, ["error": text])
        let expected = [
            "time": "1970-01-01T00:00:01.500000Z", "level": "error", "component": "dns", "message": text, "error": text,
        ]
        #expect(try JSONDecoder().decode([String: String].self, from: Data(json.utf8)) == expected)
    }

    @Test func aLineIsBoundedAndKeepsItsError() throws {
        let long = String(repeating: "\n", count: 10_000)
        let fields = Dictionary(uniqueKeysWithValues: (0..<50).map { ("\($0)", long) } + [("error", "cause")])
        let line = Self.line(.json, long, fields)
        #expect(line.utf8.count < 12_500)
        #expect(try JSONDecoder().decode([String: String].self, from: Data(line.utf8))["error"] == "cause")
    }

    @Test func aFailureAndItsRecoveryAreLoggedOnce() {
        let lines = Lines()
        var logger = lines.sink().logger(component: "node")
        logger[metadataKey: LogKey.component] = "kubelet"
        for _ in 0..<3 { logger.failed(to: "pull image", "a/b", cause: "not found", logAfter: .zero) }
        logger.failed(to: "renew lease", cause: "refused", logAfter: .seconds(600))
        for _ in 0..<3 { logger.succeeded(to: "pull image", "a/b") }
        logger.succeeded(to: "renew lease")
        #expect(lines.texts.count == 2)
        #expect(lines.texts.first == #"warning kubelet: failed to pull image object=a/b error="not found""#)
        #expect(lines.texts.last?.hasPrefix("notice kubelet: no longer failing to pull image duration=") == true)
        #expect(lines.texts.last?.hasSuffix(" failures=3 object=a/b") == true)
    }

    @Test func repeatedWarningsAreLimitedAndTheJournalGetsPriorities() {
        let lines = Lines()
        let logger = lines.sink(hasPriorities: true).logger(component: "node")
        for _ in 0..<100 { logger.warning("again") }
        logger.error("other")
        #expect(lines.all.withLock { $0.map { String($0.prefix(3)) } } == Array(repeating: "<4>", count: 20) + ["<3>"])
    }

    @Test func theLevelIsSetThroughItsFile() throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "level-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let sink = Lines().sink(levels: try LogLevelFile(path: path, isNew: true))
        let loggers = [sink.logger(component: "dns"), sink.logger(component: "proxy")]
        try LogLevelFile(path: path, isNew: false).set(.debug, for: "dns")
        #expect(loggers.map(\.logLevel) == [.debug, .notice])
        try LogLevelFile(path: path, isNew: false).set(.error, for: nil)
        #expect(loggers.map(\.logLevel) == [.error, .error])
        _ = try LogLevelFile(path: path, isNew: true)
        #expect(loggers.map(\.logLevel) == [.notice, .notice])
    }
}
