import Core
import Documents
import Foundation
import Identity
import Logging
import Testing

@testable import APIServer

/// When a changed file is taken, and when it is tried again.
struct ReloadedFileTests {
    private struct Passing: Error {}

    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    @Test func whatIsWrongIsTriedAgainOnlyIfThatMayHelp() async throws {
        try await ConfigurationText.with("one") { text in
            let clock = HandClock()
            let file = ReloadedFile(path: text.path, text: "one", clock: clock)
            var seen: [String] = []
            func check(_ failure: (any Error)? = nil) async {
                await file.check(self.logger) { text in
                    seen.append(text)
                    if let failure { throw failure }
                }
            }
            await check()
            #expect(seen.isEmpty)
            try text.write("two")
            await check()
            await check()
            #expect(seen == ["two"])
            // Wrong for good.
            try text.write("three")
            await check(ConfigurationError(description: "wrong"))
            clock.advance(by: .seconds(60))
            await check()
            #expect(seen == ["two", "three"])
            // What was in force before is in force still.
            try text.write("two")
            await check()
            #expect(seen == ["two", "three"])
            // Wrong for now.
            try text.write("four")
            await check(Passing())
            clock.advance(by: .seconds(5))
            await check()
            #expect(seen == ["two", "three", "four"])
            clock.advance(by: .seconds(5))
            await check()
            #expect(seen == ["two", "three", "four", "four"])
            // No file at all.
            try FileManager.default.removeItem(atPath: text.path)
            await check()
            await check()
            try text.write("four")
            await check()
            #expect(seen == ["two", "three", "four", "four"])
            #expect(file.tally.successes == 2)
            #expect(file.tally.failures == 3)
            #expect(try #require(file.tally.lastSuccess) <= clock.now())
        }
    }

    /// The identity of a host as kube-apiserver hashes it.
    @Test func serversAreToldApartByTheirHosts() {
        let name = ServerIdentity.name(host: "a")
        #expect(name.hasPrefix("apiserver-"))
        #expect(name.utf8.count == "apiserver-".utf8.count + 26)
        #expect(name != ServerIdentity.name(host: "b"))
        #expect(ServerIdentity.hash.utf8.count == "sha256:".utf8.count + 64)
    }
}
