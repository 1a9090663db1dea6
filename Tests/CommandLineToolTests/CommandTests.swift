import ArgumentParser
import Documents
import Foundation
import Testing

@testable import ClientSession
@testable import CommandLineTool
@testable import Why

/// Commands on several objects go on where one fails, and tell of it at the end.
struct CommandTests {
    private let server = FakeServer()

    /// Runs a command; answers what it would write when it fails.
    private func run<Command: SessionCommand>(_ command: Command.Type, _ arguments: String...) async throws -> String {
        let parsed = try Command.parse(arguments)
        do {
            try await parsed.run(self.server.session)
            return ""
        } catch {
            return CommandError.describe(error)
        }
    }

    private func map(_ name: String, uid: String = "") -> JSONValue {
        [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": ["name": .string(name), "namespace": "default", "uid": .string(uid)],
        ]
    }

    private func withFile(_ text: String, _ body: (String) async throws -> Void) async throws {
        let url = FileManager.default.temporaryDirectory.appending(path: "mctl-\(UUID().uuidString).yaml")
        try Data(text.utf8).write(to: url)
        defer { try? FileManager.default.removeItem(at: url) }
        try await body(url.path)
    }

    @Test func applyMakesWhatCanBeMade() async throws {
        let documents = ["good", "Bad", "better"].map { name in
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(name)}\n"
        }
        try await self.withFile(documents.joined(separator: "---\n")) { path in
            let message = try await self.run(ApplyCommand.self, "-f", path)
            #expect(self.server.output == "configmap/good created\nconfigmap/better created\n")
            #expect(
                message == "Error from server (BadRequest): error when creating \"\(path)\": Bad is no name"
            )
            _ = try await self.run(ApplyCommand.self, "-f", path)
            #expect(self.server.output.hasSuffix("configmap/good unchanged\nconfigmap/better unchanged\n"))
        }
    }

    /// Without its name the request would be one for all objects.
    @Test func objectsWithoutANameAreNotAskedFor() async throws {
        try await self.withFile("apiVersion: v1\nkind: ConfigMap\nmetadata: {labels: {a: b}}\n") { path in
            let message = try await self.run(GetCommand.self, "-f", path)
            #expect(message == "error: resource name may not be empty")
            #expect(self.server.output.isEmpty)
        }
    }

    @Test func applyChangesCustomResources() async throws {
        func widget(_ size: Int) -> String {
            "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: one}\nspec: {size: \(size)}\n"
        }
        for size in [1, 2] {
            try await self.withFile(widget(size)) { path in
                let message = try await self.run(ApplyCommand.self, "-f", path)
                #expect(message.isEmpty)
            }
        }
        #expect(self.server.output == "widget.example.org/one created\nwidget.example.org/one configured\n")
        #expect(self.server.object("/apis/example.org/v1", "widgets/one")?["spec"] == ["size": 2])
    }

    @Test func whatCannotBeReadIsOneErrorAmongOthers() {
        let first = CommandError("a")
        let second = CommandError("b")
        #expect(CommandError.describe(CommandFailures([CommandFailures([first])])) == "error: a")
        #expect(CommandError.describe(CommandFailures([CommandFailures([first, second])])) == "a\nb")
        #expect(CommandError.describe(CommandFailures([CommandFailures([first, second]), first])) == "[a, b]\na")
        #expect(CommandError.describe(CommandFailures([CommandFailures([first]), second])) == "a\nb")
    }

    @Test func deleteGoesOnAfterWhatIsMissing() async throws {
        for name in ["a", "b"] { self.server.add("/api/v1", "configmaps/\(name)", self.map(name, uid: name)) }
        let message = try await self.run(DeleteCommand.self, "cm", "a", "x", "b", "y")
        #expect(
            self.server.output
                == "configmap \"a\" deleted from default namespace\nconfigmap \"b\" deleted from default namespace\n"
        )
        #expect(
            message == """
                Error from server (NotFound): configmaps "x" not found
                Error from server (NotFound): configmaps "y" not found
                """
        )
        // It waits for none before all are on their way.
        let verbs = self.server.requests.map { $0.prefix { $0 != " " } }
        #expect(verbs == ["DELETE", "DELETE", "DELETE", "DELETE", "GET", "GET"])
    }

    @Test func getShowsWhatThereIs() async throws {
        self.server.add("/api/v1", "configmaps/a", self.map("a"))
        let message = try await self.run(GetCommand.self, "configmaps", "x", "a", "-o", "name")
        #expect(self.server.output == "configmap/a\n")
        #expect(message == "Error from server (NotFound): configmaps \"x\" not found")
    }

    @Test func labelsKeepTheirValuesUnlessTold() async throws {
        var widget: JSONObject = ["apiVersion": "example.org/v1", "kind": "Widget"]
        widget["metadata"] = ["name": "one", "namespace": "default", "labels": ["a": "b"]]
        self.server.add("/apis/example.org/v1", "widgets/one", .object(widget))
        let message = try await self.run(LabelCommand.self, "widget", "one", "a=c")
        #expect(message == "error: 'a' already has a value (b), and --overwrite is false")
        #expect(try await self.run(LabelCommand.self, "widget", "one", "a=b") == "")
        #expect(self.server.output == "widget.example.org/one not labeled\n")
        #expect(
            try await self.run(LabelCommand.self, "widget", "one", "a-", "a=b")
                == "error: can not both modify and remove a label in the same command"
        )
        #expect(
            try await self.run(LabelCommand.self, "widget", "one") == "error: at least one label update is required"
        )
    }

    @Test func aLabelThatReplacesAnotherModifies() async throws {
        self.server.add("/api/v1", "configmaps/a", self.map("a"))
        _ = try await self.run(LabelCommand.self, "cm", "a", "b=c")
        _ = try await self.run(LabelCommand.self, "cm", "a", "b-", "d=e")
        #expect(self.server.output == "configmap/a labeled\nconfigmap/a modified\n")
    }

    @Test func waitNeedsAllOfItsConditions() async throws {
        self.server.add("/api/v1", "configmaps/a", self.map("a"))
        let message = try await self.run(WaitCommand.self, "cm/a", "--for=create", "--for=condition=A", "--timeout=0")
        #expect(self.server.output == "configmap/a condition met\n")
        #expect(message == "error: condition not met for configmaps/a")
    }

    @Test func severalObjectsAreDescribedWithoutEvents() async throws {
        for name in ["a", "b"] { self.server.add("/api/v1", "configmaps/\(name)", self.map(name)) }
        #expect(try await self.run(DescribeCommand.self, "cm") == "")
        #expect(self.server.requests.count == 1 && !self.server.output.contains("Events"))
    }

    @Test func aDryRunOnTheClientShowsTheMergedObject() async throws {
        self.server.add("/api/v1", "configmaps/a", self.map("a", uid: "u"))
        try await self.withFile("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: v}\n") { path in
            let format = "jsonpath={.metadata.uid} {.data.k}"
            _ = try await self.run(ApplyCommand.self, "-f", path, "--dry-run=client", "-o", format)
            #expect(self.server.output == "u v" && self.server.requests.count == 1)
        }
    }

    @Test(arguments: ["Infeasible", "Deferred"])
    func aReadyPodIsUnwellWhileItsResizeIsPending(reason: String) async throws {
        let pending: JSONValue = ["type": "PodResizePending", "status": "True", "reason": .string(reason)]
        var pod: JSONValue = ["apiVersion": "v1", "kind": "Pod", "metadata": ["name": "a"]]
        pod[at: "status.conditions"] = [["type": "Ready", "status": "True"], pending]
        let investigation = Investigation(evidence: try await Evidence(self.server.session, probes: false))
        let cause = await investigation.cause(of: try Manifest(pod, source: "", .builtIn))
        #expect(cause?.reason.name == "Resize\(reason)")
        #expect(cause?.fix == ["edit", "pod/a", "--subresource=resize"])
    }

    @Test func flagsAreCheckedBeforeAnyRequest() async throws {
        let messages = [
            try await self.run(RunCommand.self, "a", "--image=a", "--restart=x"),
            try await self.run(RunCommand.self, "a", "--image=a", "--image-pull-policy=x"),
            try await self.run(RunCommand.self, "a", "--image=A::"),
            try await self.run(GetCommand.self, "cm", "-L", "a", "-o", "custom-columns=A:.a"),
            try await self.run(GetCommand.self, "cm", "--show-labels", "-o", "name"),
            try await self.run(ExplainCommand.self, "cm", "--max-depth=1"),
            try await self.run(ExplainCommand.self, "cm", "-R", "--max-depth=-1"),
        ]
        #expect(
            messages == [
                "error: invalid restart policy: x, valid values are: Always, OnFailure, Never",
                "error: invalid image pull policy: x, valid values are: Always, IfNotPresent, Never",
                "error: invalid image name \"A::\": invalid reference format",
                "error: --label-columns option cannot be used with custom-columns=A:.a printer",
                "error: --show-labels option cannot be used with name printer",
                "error: --max-depth requires --recursive", "error: --max-depth must be non-negative",
            ]
        )
        #expect(try await self.run(ExecCommand.self, "a", "sh", "--", "ls").contains("is not supported anymore"))
        #expect(self.server.requests.isEmpty)
    }

    @Test func saysWhereNothingIsFound() async throws {
        #expect(try await self.run(GetCommand.self, "widgets") == "")
        #expect(self.server.errors == "No resources found in default namespace.\n")
    }

    @Test func namesAndSelectorsExcludeEachOther() async throws {
        let message = "error: name cannot be provided when a selector is specified"
        #expect(try await self.run(DeleteCommand.self, "cm", "a", "-l", "b=c") == message)
        #expect(try await self.run(GetCommand.self, "cm", "a", "-l", "b=c") == message)
        #expect(try await self.run(RolloutRestartCommand.self, "cm", "a", "-l", "b=c") == message)
    }
}
