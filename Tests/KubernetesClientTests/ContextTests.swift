import Foundation
import KubernetesClient
import Testing

struct ContextTests {
    @Test func aMissingUserIsNotAnonymous() throws {
        let kubeconfig = """
            clusters: [{name: c, cluster: {server: "https://127.0.0.1"}}]
            users: [{name: ann, user: {token: secret}}]
            contexts:
            - {name: right, context: {cluster: c, user: ann}}
            - {name: anonymous, context: {cluster: c}}
            - {name: misspelled, context: {cluster: c, user: anne}}
            """
        let file = FileManager.default.temporaryDirectory.appending(path: "martlet-kubeconfig-\(UUID().uuidString)")
        try Data(kubeconfig.utf8).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        #expect(try ClientConfiguration(kubeconfig: file.path, context: "right").token == "secret")
        #expect(try ClientConfiguration(kubeconfig: file.path, context: "anonymous").token == nil)
        let error = #expect(throws: ClientError.self) {
            try ClientConfiguration(kubeconfig: file.path, context: "misspelled")
        }
        #expect(error?.message.contains("\"anne\"") == true)
    }
}
