import Documents
import Linux
import Testing

@testable import ClientSession
@testable import CommandLineTool

/// kubectl's syntax of command lines.
struct InvocationTests {
    @Test(arguments: [
        ("-n shop get pods", "get: --namespace=shop pods"),
        ("--namespace=shop --context c logs web -f", "logs: --follow --namespace=shop --context=c web"),
        ("--context get rollout -n status status web", "rollout status: --context=get --namespace=status web"),
        ("top -n=shop po", "top pod: --namespace=shop"),
        ("-A get pods -oyaml -lapp=web", "get: --all-namespaces pods --output=yaml --selector=app=web"),
        ("exec -itca web -- ls -la --tty=false", "exec: --stdin --tty --container=a web -- ls -la --tty=false"),
        ("delete --wait=false --now=true --force --force=false", "delete: --no-wait --now"),
        ("delete --dry-run pod --grace-period -1", "delete: --dry-run=client pod --grace-period=-1"),
        ("create -f job", "create: --filename=job"),
    ])
    func wordsGetTheParsersSyntax(line: String, expected: String) throws {
        let invocation = Invocation(line.parts(" "))
        let arguments = try invocation.arguments().joined(separator: " ")
        #expect("\(invocation.path.joined(separator: " ")): \(arguments)" == expected)
    }

    @Test(arguments: [
        ("-n p p web", "get: --output=wide --namespace=p pods web last"),
        ("p -oname", "get: pods --output=name last"), ("get", "get: --show-labels"),
        ("get --show-labels=false", "get: "),
    ])
    func aliasesAndDefaultsYieldToTheCommandLine(line: String, expected: String) throws {
        let text = """
            aliases: [{name: p, command: get, prependArgs: [pods], appendArgs: [last],
              options: [{name: output, default: wide}]}]
            defaults: [{command: get, options: [{name: show-labels, default: "true"}]}]
            """
        let invocation = try Preferences(document: YAMLReader.value(Array(text.utf8))).invocation(line.parts(" "))
        #expect("\(invocation.path[0]): \(try invocation.arguments().joined(separator: " "))" == expected)
    }

    @Test(arguments: [
        ("Allowlist", "sh", true), ("Allowlist", "ls", false), ("DenyAll", "sh", false), ("", "sh", false),
    ])
    func onlyAllowedCredentialPluginsRun(policy: String, listed: String, isAllowed: Bool) throws {
        let document: JSONValue = [
            "credentialPluginPolicy": .string(policy), "credentialPluginAllowlist": [["command": .string(listed)]],
        ]
        #expect(Preferences(document: document).allows(plugin: try #require(UserProgram("sh"))) == isAllowed)
    }

    @Test(arguments: [
        ("get --watch=maybe", "invalid argument \"maybe\" for \"--watch\" flag"),
        ("gte pods", "Did you mean this?\n\tget"),
        ("rollout stats", "unknown command \"stats\" for \"mctl rollout\""),
        ("delete pod a --dry-run=maybe", "'maybe'"),
    ])
    func mistakesAreNamed(line: String, expected: String) {
        let error = #expect(throws: CommandError.self) { _ = try Invocation(line.parts(" ")).parse() }
        #expect(error?.message.contains(expected) == true)
    }
}
