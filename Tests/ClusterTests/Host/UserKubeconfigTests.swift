import Documents
import Testing

@testable import ClusterPKI

/// The context that `martlet up` adds to the invoking user's kubeconfig.
struct UserKubeconfigTests {
    private static let file = UserKubeconfig(path: "unused", context: "martlet-local")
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
        let merged = Self.file.adding(.object(try Self.document(Self.entries)), to: original)
        #expect(merged["current-context"] == "martlet-local" && merged["users"]?.array?.count == 2)
        original["current-context"] = ""
        #expect(Self.file.removingContext(from: merged) == original)
    }

    @Test func aLaterStartRenewsTheCredentialsAndLeavesTheUsersChoices() throws {
        let text = """
            clusters: [{name: martlet-local, cluster: {server: old}}]
            users: [{name: martlet-local, user: {token: old}}]
            contexts: [{name: martlet-local, context: {cluster: martlet-local, user: martlet-local, namespace: shop}}]
            current-context: work
            """
        let old = try Self.document(text)
        let entries = try Self.document(Self.entries)
        let merged = Self.file.adding(.object(entries), to: old)
        #expect(merged["clusters"] == entries["clusters"] && merged["users"] == entries["users"])
        #expect(merged["contexts"] == old["contexts"] && merged["current-context"] == "work")
    }
}
