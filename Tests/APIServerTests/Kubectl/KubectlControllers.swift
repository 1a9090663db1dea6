import Documents
import KubernetesAPI
import Testing
import Transport

/// Does for the Deployment `web` of a namespace what controllers would do.
struct KubectlControllers {
    private let server: TestServer
    private let group: String

    init(_ server: TestServer, _ namespace: String) {
        self.server = server
        self.group = "/apis/apps/v1/namespaces/\(namespace)"
    }

    func act(_ what: String) async throws {
        let deployment = try await self.server.send("GET", self.group + "/deployments/web")
        #expect(deployment.status == 200)
        switch what {
        case "replicasets":
            let uid = try #require(deployment["metadata.uid"]?.string)
            for (revision, cause) in [(1, "first"), (2, "second")] {
                try await self.makeReplicaSet(revision, cause, owner: uid)
            }
        case "status": try await self.writeStatus(deployment)
        default: Issue.record("no controller does \(what)")
        }
    }

    private func makeReplicaSet(_ revision: Int, _ cause: String, owner: String) async throws {
        let labels = #"{"app":"web","pod-template-hash":"\#(revision)"}"#
        let body = """
            {"metadata":{"name":"web-\(revision)","labels":\(labels),"annotations":{
            "deployment.kubernetes.io/revision":"\(revision)","kubernetes.io/change-cause":"\(cause)"},
            "ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"\(owner)",
            "controller":true}]},"spec":{"replicas":0,"selector":{"matchLabels":\(labels)},
            "template":{"metadata":{"labels":\(labels)},
            "spec":{"containers":[{"name":"nginx","image":"nginx:\(revision).0"}]}}}}
            """
        let made = try await self.server.send("POST", self.group + "/replicasets", body)
        #expect(made.status == 201, "\(made.text)")
    }

    private func writeStatus(_ deployment: TestResponse) async throws {
        let generation = deployment["metadata.generation"]?.integer ?? 0
        let replicas = deployment["spec.replicas"]?.integer ?? 0
        let body = """
            {"status":{"observedGeneration":\(generation),"replicas":\(replicas),"updatedReplicas":\(replicas),
            "readyReplicas":\(replicas),"availableReplicas":\(replicas)}}
            """
        let written = try await self.server.send(
            "PATCH",
            self.group + "/deployments/web/status",
            body,
            headers: ["content-type": "application/merge-patch+json"]
        )
        #expect(written.status == 200, "\(written.text)")
    }
}
