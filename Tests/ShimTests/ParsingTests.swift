import RPCMessages
import Testing
import Wire

@testable import Shim

@Suite struct ParsingTests {
    @Test(
        arguments: [
            (#"{"annotations":{"io.kubernetes.cri.sandbox-id":"abc"}}"#, "abc"),
            ("{\"io.kubernetes.cri.sandbox-id\" :\n \"abc\"}", "abc"),
            (#"{"io.kubernetes.cri.sandbox-id":7}"#, nil),
            (#"{"io.kubernetes.cri.sandbox-id":"abc"#, nil),
            (#"{"io.kubernetes.cri.sandbox-id""#, nil),
            (#"{"io.kubernetes.cri.sandbox-id":"a\"b"}"#, nil),
            ("", nil),
        ] as [(String, String?)]
    )
    func theSandboxIsFoundInTheConfiguration(_ text: String, _ id: String?) {
        #expect(BundleConfiguration.sandboxID(in: Array(text.utf8)) == id)
    }

    @Test func groupsOfSystemdAreKnownByTheirNames() {
        func has(_ path: String) -> Bool {
            BundleConfiguration.hasSystemdCgroup(in: Array(#"{"linux":{"cgroupsPath":"\#(path)"}}"#.utf8))
        }
        #expect(has("kubepods-besteffort.slice:cri-containerd:abc"))
        #expect(!has("/kubepods/besteffort/pod1/abc"))
        #expect(!has("/a:b:c"))
        #expect(!BundleConfiguration.hasSystemdCgroup(in: []))
    }

    @Test func optionsComeAsRuncsOwnOrAsText() throws {
        let own = RuncOptions.Options {
            $0.binaryName = "crun"
            $0.systemdCgroup = true
        }
        let text = RuntimeOptions.Options {
            $0.configBody = Array("  BinaryName = \"crun\"\nSystemdCgroup = true\nOther = [1]\n".utf8)
        }
        for (type, value) in [
            ("containerd.runc.v1.Options", own.protobuf()), ("runtimeoptions.v1.Options", text.protobuf()),
        ] {
            let options = try ShimOptions(
                Google.AnyValue {
                    $0.typeUrl = type
                    $0.value = value
                }
            )
            #expect(options.binary == "crun")
            #expect(options.systemdCgroup)
        }
        #expect(try ShimOptions(Google.AnyValue()) == ShimOptions())
    }

    @Test func theLastErrorOfTheOCIRuntimeIsFound() {
        let log = """
            {"level":"warning","msg":"first","time":"x"}
            {"level":"error","msg":"exec: \\"nope\\": not found\\u003c","time":"x"}
            {"level":"error","time":"x"}

            """
        #expect(LogMessage.last(in: Array(log.utf8)) == #"exec: "nope": not found\u003c"#)
        #expect(LogMessage.last(in: Array(#"{"msg":"cut"#.utf8)) == nil)
        #expect(LogMessage.last(in: []) == nil)
    }

    @Test func streamsAreNamedByScheme() throws {
        let plan = try StreamPlan(input: "/in", output: "fifo:///out", error: "cri:///log", terminal: false)
        #expect(plan.input == .fifo("/in"))
        #expect(plan.output == .fifo("/out"))
        #expect(plan.error == .log("/log"))
        let attachable = try StreamPlan(input: "", output: "cri:///a?b?attach=/s", error: "", terminal: true)
        #expect(attachable.output == .log("/a?b", attach: "/s"))
        #expect(try StreamPlan(input: "", output: "/o", error: "/e", terminal: true).error == .null)
        #expect(throws: TaskError.self) { try StreamPlan(input: "", output: "binary:///x", error: "", terminal: false) }
        #expect(throws: TaskError.self) { try StreamPlan(input: "cri:///x", output: "", error: "", terminal: false) }
    }

    @Test func argumentsAreContainerds() throws {
        let words = [
            "-namespace", "k8s.io", "--id=x", "-address", "/run/c.sock", "-publish-binary", "/bin/c", "-debug", "start",
        ]
        let arguments = try ShimArguments(words)
        #expect(arguments.command == .start)
        #expect(arguments.namespace == "k8s.io")
        #expect(arguments.id == "x")
        #expect(arguments.address == "/run/c.sock")
        #expect(try ShimArguments(["-v"]).command == .version)
        let log = ["-id", "x", "-stdout", "/o", "-stderr", "/e", "-log-path", "/l", "-attach", "/a", "log"]
        #expect(try ShimArguments(log).log == ShimArguments.Log(output: "/o", error: "/e", path: "/l", attach: "/a"))
        let wrongs = [
            [], ["-id"], ["-id", "x"], ["start"], ["-id", "x", "stop"], ["-id", "x", "log"],
            ["-what", "-id", "x", "start"],
        ]
        for wrong in wrongs {
            #expect(throws: TaskError.self) { try ShimArguments(wrong) }
        }
    }

    @Test func socketsDifferByPodNamespaceAndInstance() {
        func path(_ instance: String, _ namespace: String, _ group: String) -> String {
            SocketAddress(directory: "/s", instance: instance, namespace: namespace, group: group).path
        }
        let paths: Set = [
            path("a", "n", "g"), path("b", "n", "g"), path("a", "m", "g"), path("a", "n", "h"), path("an", "", "g"),
        ]
        #expect(paths.count == 5)
        #expect(path("a", "n", "g") == path("a", "n", "g"))
        #expect(paths.allSatisfy { $0.utf8.count == 35 })
    }

    /// The messages are those of crun 1.8.1 and runc 1.1.5.
    @Test(arguments: [
        ("bash", #"exec: "bash": executable file not found in $PATH"#),
        ("./run", #"exec: "./run": stat ./run: no such file or directory"#),
    ])
    func aMissingCommandIsReportedInRuncsWords(command: String, expected: String) {
        let message = "executable file `\(command)` not found in $PATH: No such file or directory"
        #expect(OCIRuntime.inRuncsWords(message) == "unable to start container process: " + expected)
        #expect(OCIRuntime.inRuncsWords("open executable: Permission denied").hasSuffix("file: permission denied"))
        // This one is of crun 1.21.
        let errorText = "the path `\(command)` exists but it is not executable: Operation not permitted"
        #expect(OCIRuntime.inRuncsWords(errorText).hasSuffix("exec: \"\(command)\": permission denied"))
        #expect(OCIRuntime.inRuncsWords("open `\(command)`: Is a directory") == "open `\(command)`: Is a directory")
    }

    /// Only what the OCI runtime itself refuses is the container's own fault, for which it is not made anew.
    @Test func rejectionsByTheOCIRuntimeAreToldFromAccidents() {
        func error(_ reason: String?, isDiskFull: Bool = false) -> TaskError {
            TaskError(ofOCIRuntime: "create", status: 1, said: reason, isDiskFull: isDiskFull)
        }
        let missing = #"exec: "nosuch": executable file not found in $PATH"#
        #expect(error(missing) == TaskError(.unknown, "OCI runtime create failed: " + missing))
        #expect(error("mkdir /run/x: no space left on device").code == .resourceExhausted)
        #expect(error("unable to store init state", isDiskFull: true).code == .resourceExhausted)
        #expect(error(nil) == TaskError(.internal, "OCI runtime create failed: exit status 1"))
    }
}
