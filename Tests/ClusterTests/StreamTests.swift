import TestSupport
import Testing

/// Connections from the real kubectl through the API server and the kubelet into containers: over WebSocket, as it
/// wants them, and over SPDY, to which it falls back.
@Suite(.serialized, .isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script"))
struct StreamTests {
    static let start = ShellScript.text("Stream/start")

    /// The size of a large transfer: more than the windows and queues on its way hold.
    static let sizeBytes = LongTests.size(3_000_000, long: 100_000_000)

    private static let cluster = SharedCluster(
        start: Self.start,
        scripts: [Self.running, Self.forwarding, Self.attaching]
    )

    private static let running = ShellScript.text("Stream/running", variables: ["size_bytes": "\(Self.sizeBytes)"])

    @Test func commandsRun() throws {
        let output = try Self.cluster.output(of: Self.running)
        for (name, upgrade) in [("websocket", "websocket"), ("spdy", "SPDY/3.1")] {
            #expect(
                output[name] == """
                    Upgrade: \(upgrade)
                    out
                    command terminated with exit code 7
                    status 7
                    typed
                    err
                    same
                    same
                    same
                    /dev/pts/0
                    40 100
                    xterm
                    command terminated with exit code 3
                    """,
                "\(output[name] ?? "\(output)")"
            )
        }
        #expect(
            output["refused"] == """
                Error from server (BadRequest): container nope is not valid for pod pod
                Error from server (NotFound): pods "nopod" not found
                exec: "/nope": stat /nope: no such file or directory: unknown
                """,
            "\(output["refused"] ?? "")"
        )
        #expect(
            output["proxy"] == """
                ok
                pod
                hello
                Error from server (ServiceUnavailable): no service port 81 found for service "hello"
                """,
            "\(output["proxy"] ?? "")"
        )
    }

    private static let forwarding = ShellScript.text(
        "Stream/forwarding",
        variables: ["size_bytes": "\(Self.sizeBytes)"]
    )

    @Test func portsAreForwarded() throws {
        let output = try Self.cluster.output(of: Self.forwarding)
        for (name, port) in [("websocket", 18003), ("spdy", 18005)] {
            #expect(
                output[name] == """
                    whole
                    whole whole whole whole whole
                    broken
                    an error occurred forwarding \(port) -> 81: error forwarding port 81 to pod
                    127.0.0.1:81: connect: connection refused
                    """,
                "\(output[name] ?? "\(output)")"
            )
        }
    }

    private static let attaching = ShellScript.text("Stream/attaching")

    @Test func clientsAttach() throws {
        let output = try Self.cluster.output(of: Self.attaching)
        #expect(output["websocket"] == "got websocket\nstatus 0", "\(output)")
        #expect(output["spdy"] == "got spdy\nstatus 0", "\(output)")
        // The last output of a container that ends at once: all of it.
        #expect(output["end"] == "300008", "\(output["end"] ?? "")")
        #expect(output["log"] == "got websocket\ngot spdy", "\(output["log"] ?? "")")
        #expect(output["run"] == "got hello\nstatus 5", "\(output["run"] ?? "")")
    }
}
