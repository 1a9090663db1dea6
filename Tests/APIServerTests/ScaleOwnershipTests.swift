import Documents
import Testing
import Transport

/// The owner of `spec.replicas` after writes to the `scale` subresource.
struct ScaleOwnershipTests {
    private let path = "/apis/apps/v1/namespaces/default/deployments/web"
    private let manifest = """
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":3,
         "selector":{"matchLabels":{"a":"b"}},
         "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}
        """

    /// The statuses are those of kube-apiserver.
    @Test func scalingToZeroLeavesTheCountWithoutAnOwner() async throws {
        try await TestServer.run { server in
            func apply() async throws -> Int {
                let headers: HTTPHeaders = ["content-type": "application/apply-patch+yaml"]
                return try await server.send("PATCH", self.path + "?fieldManager=helm", self.manifest, headers: headers)
                    .status
            }
            #expect(try await apply() == 201)
            for (counts, status) in [([3], 200), ([0], 200), ([0, 2], 200), ([2], 409), ([0], 200)] {
                for count in counts {
                    let scaled = try await server.send(
                        "PATCH",
                        self.path + "/scale?fieldManager=kubectl",
                        #"{"spec":{"replicas":\#(count)}}"#,
                        headers: ["content-type": "application/merge-patch+json"]
                    )
                    #expect(scaled.status == 200)
                }
                #expect(try await apply() == status, "after \(counts)")
            }
        }
    }
}
