import Linux
import Testing

@testable import Reporting

/// The events that one `martlet` sends to another, which may be of another version.
struct EventStreamTests {
    private static func events(in output: String) -> [ConsoleEvent] { EventStream.events(in: Array(output.utf8)) }

    @Test func aRecordedEventKeepsItsMeaning() {
        let recorded = """
            {"martletEvent":1,"kind":"warning","text":"a\\nb","topic":"missingVolume"}
            {"martletEvent":1,"kind":"text","text":"martlet join a:1","arguments":["join","a:1"]}
            """
        let expected = [ConsoleEvent(.warning, "a\nb", about: .missingVolume), ConsoleEvent(command: ["join", "a:1"])]
        #expect(Self.events(in: recorded) == expected)
        #expect(EventStream.events(in: expected.flatMap(\.encoded)) == expected)
    }

    @Test func whatThisVersionDoesNotKnowIsText() {
        let later = #"{"martletEvent":1,"kind":"hint","text":"a","topic":"weather","more":1}"#
        #expect(Self.events(in: later) == [ConsoleEvent(.text, "a")])
        for line in ["Warning: of an earlier version", #"{"martletEvent":2,"kind":"failure","text":"a"}"#, "{"] {
            #expect(Self.events(in: line) == [ConsoleEvent(.text, line)])
        }
    }

    @Test func aCommandThatCrashesFailsWithItsLastWords() async throws {
        let outcome = try await Program(path: "/bin/sh").events(of: ["-c", "echo $MARTLET_EVENTS >&2; exit 3"])
        #expect(outcome.failure == ConsoleEvent(.failure, "exit status 3: 1"))
    }

    @Test func aStarterGetsWholeEventsAndThenTheWordReady() throws {
        let (own, other) = try UnixSocket.pair()
        var reader = try StartChannel.Reader(own)
        let event = ConsoleEvent(.note, String(repeating: "ready\n", count: 2000))
        try other.writeAll(Array(event.encoded.prefix(10)))
        #expect(reader.newEvents() == [])
        try other.writeAll(Array(event.encoded.dropFirst(10)))
        StartChannel(other).send(event)
        #expect(reader.newEvents() == [event, event])
        #expect(!reader.isReady)
        StartChannel(other).reportReady()
        #expect(reader.newEvents() == [])
        #expect(reader.isReady)
    }

    /// It would take any byte for the node's readiness.
    @Test func aStarterOfAnEarlierVersionGetsNoEvents() throws {
        let (reading, writing) = try Descriptor.pipe()
        StartChannel(writing).send(ConsoleEvent(.note, "a"))
        StartChannel(writing).reportReady()
        #expect(try reading.read(upTo: 6) == Array("ready\n".utf8))
    }
}
