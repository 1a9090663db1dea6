import Testing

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
