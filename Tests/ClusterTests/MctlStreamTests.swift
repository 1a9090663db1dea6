import TestSupport
import Testing

/// `mctl`'s commands that carry streams, beside the real kubectl's: the same output, the same errors, the same status.
@Suite(.serialized)
struct MctlStreamTests {
    /// `try COMMAND…` runs a command by either and says where they differ; ids of one run count for nothing.
    static let start =
        StreamTests.start + ShellScript.text("MctlStream/start")

    @Test(.isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script")) func commandsRun() throws {
        let output = try IsolatedMachine.run(
            Self.start + ShellScript.text("MctlStream/two")
                + ShellScript.text("MctlStream/commands-run", variables: ["size_bytes": "\(StreamTests.sizeBytes)"])
        )
        let expected = [
            "exec": "7 1 1 1 1 1 0 0 0 1 1 1 1 0 0 0 1 1 1 1 0 1 1",
            "ended": "error: unable to upgrade connection: container not found (\"i\")",
            "attach": "1 1 1 1 1 1 1",
            "logs": "0 0 1 1",
            "kubeconfig": "0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 1 1 1 0 1 1 1",
            "bytes": "typed\nsame\nsame\nfirst one\ntwo",
        ]
        KubectlScript.compare(output, expected)
    }

    @Test(.isolatedMachine, .needs("/usr/bin/python3", "/usr/bin/script")) func terminalsAreHandedOver() throws {
        let output = try IsolatedMachine.run(
            Self.start + ShellScript.text("MctlStream/two") + ShellScript.text("MctlStream/terminals-are-handed-over")
        )
        let exec = """
            40 100
            raw
            50 120
            command terminated with exit code 3
            status 3
            as before
            """
        let attach = """
            If you don't see a command prompt, try pressing enter.
            got typed
            Session ended, resume using 'mctl attach two -c a -n default -i -t' command
            status 0
            as before
            """
        let expected = ["exec kubectl": exec, "exec mctl": exec, "attach kubectl": attach, "attach mctl": attach]
        KubectlScript.compare(output, expected)
    }
}
