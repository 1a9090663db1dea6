import Documents
import Testing

@testable import Cluster

/// The context that `martlet up` adds to the invoking user's kubeconfig.
struct UserKubeconfigTests {
    private static let entries = """
        clusters: [{name: martlet-local, cluster: {server: new}}]
        users: [{name: martlet-local, user: {token: new}}]
        contexts: [{name: martlet-local, context: {cluster: martlet-local, user: martlet-local}}]
        """
    private static let other = """
        apiVersion: v1
        kind: Config
        preferences: {colors: true}
        clusters: [{name: work, cluster: {server: work, proxy-url: proxy, extensions: [{name: a, extension: 1}]}}]
        users: [{name: work, user: {exec: {command: login, args: ["007"]}}}]
        contexts: [{name: work, context: {cluster: work, user: work}}]
        current-context: work
        """

    private static func document(_ yaml: String) throws -> JSONObject {
        try #require(YAMLReader.value(Array(yaml.utf8)).object)
    }

    @Test func otherClustersAreKeptWithFieldsThatMartletDoesNotKnow() throws {
        var original = try Self.document(Self.other)
        let merged = UserKubeconfig.adding(.object(try Self.document(Self.entries)), to: original)
        #expect(merged["current-context"] == "martlet-local" && merged["users"]?.array?.count == 2)
        original["current-context"] = ""
        #expect(UserKubeconfig.removingContext(from: merged) == original)
    }

    @Test func aLaterStartRenewsTheCredentialsAndLeavesTheUsersChoices() throws {
        let text = """
            clusters: [{name: martlet-local, cluster: {server: old}}]
            users: [{name: martlet-local, user: {token: old}}]
            contexts: [{name: martlet-local, context: {cluster: martlet-local, user: martlet-local, namespace: shop}}]
            current-context: work
            """
        let (old, entries) = (try Self.document(text), try Self.document(Self.entries))
        let merged = UserKubeconfig.adding(.object(entries), to: old)
        #expect(merged["clusters"] == entries["clusters"] && merged["users"] == entries["users"])
        #expect(merged["contexts"] == old["contexts"] && merged["current-context"] == "work")
    }

    @Test(.isolatedMachine) func aUserOfSudoGetsTheContextUntilTheReset() throws {
        let output = try IsolatedMachine.run(
            ShellScript.text("UserKubeconfig/a-user-of-sudo-gets-the-context-until-the-reset")
        )
        KubectlScript.compare(
            output,
            [
                "up": """
                Ready: kubectl and mctl use the context martlet-local in /home/.kube/config
                4321:4321 600
                4321
                1
                """,
                "broken": """
                Error: the cluster could not be added to /home/.kube/config: it is not a kubeconfig
                clusters: 1
                """,
                "not theirs": "Permission denied",
                "device": "not a regular file",
                "tunnel": "ok",
                "refused": #"Error: clusterroles.rbac.authorization.k8s.io "edt" not found"#,
                "reset": "  the context martlet-local in /home/.kube/config\nNothing of the cluster is left.",
            ]
        )
    }
}
