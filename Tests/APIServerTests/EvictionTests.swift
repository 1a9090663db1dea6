import Documents
import KubernetesAPI
import Testing
import Transport

/// What disruption budgets make of evictions.
struct EvictionTests {
    private static let core = "/api/v1/namespaces/default/"
    private static let budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"

    /// Runs `body` with a server that has a running pod, held by a finalizer, and a budget for all pods.
    private static func run(status: String, _ body: (TestServer) async throws -> Void) async throws {
        try await TestServer.run { server in
            try await server.make(Self.core + "serviceaccounts", #"{"metadata":{"name":"default"}}"#)
            try await server.make(
                Self.core + "pods",
                #"{"metadata":{"name":"p","finalizers":["test.io/held"]},"#
                    + #""spec":{"containers":[{"name":"c","image":"i"}]}}"#
            )
            let ready = #"{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}"#
            #expect(try await server.mergePatch(Self.core + "pods/p/status", ready).status == 200)
            let budget = #"{"metadata":{"name":"all"},"spec":{"maxUnavailable":0,"selector":{}}}"#
            try await server.make(Self.budgets, budget)
            #expect(try await server.mergePatch(Self.budgets + "/all/status", #"{"status":\#(status)}"#).status == 200)
            try await body(server)
        }
    }

    private static func evict(_ server: TestServer) async throws -> TestResponse {
        let eviction = #"{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"p"}}"#
        return try await server.send("POST", Self.core + "pods/p/eviction", eviction)
    }

    @Test func emptySelectorHoldsEveryPod() async throws {
        let status = #"{"observedGeneration":1,"desiredHealthy":1,"currentHealthy":1,"expectedPods":1}"#
        try await Self.run(status: status) { server in
            let answer = try await Self.evict(server)
            #expect(answer.status == 429)
            let cause = "The disruption budget all needs 1 healthy pods and has 1 currently"
            #expect(answer["details.causes.0.message"] == .string(cause))
            #expect(try await server.send("GET", Self.core + "pods/p")["metadata.deletionTimestamp"] == nil)
        }
    }

    @Test func evictionIsNotedOnBothSides() async throws {
        let status = #"{"observedGeneration":1,"disruptionsAllowed":1,"currentHealthy":1,"expectedPods":1}"#
        try await Self.run(status: status) { server in
            #expect(try await Self.evict(server).status == 201)
            let pod = try await server.send("GET", Self.core + "pods/p")
            #expect(pod["metadata.deletionTimestamp"] != nil)
            let condition = pod["status.conditions"]?.array?.first { $0["type"] == "DisruptionTarget" }
            #expect(condition?["status"] == "True" && condition?["reason"] == "EvictionByEvictionAPI")
            #expect(condition?["message"] == "Eviction API: evicting")
            let budget = try await server.send("GET", Self.budgets + "/all")
            #expect(budget["status.disruptionsAllowed"] == 0)
            #expect(budget["status.disruptedPods.p"] != nil)
            #expect(budget["status.conditions.0.reason"] == "InsufficientPods")
        }
    }

    @Test func aBudgetWithTooManyPendingEvictionsIsNamedAsTheCause() async throws {
        let pods = (0...2000).map { #""p\#($0)":"2026-01-01T00:00:00Z""# }.joined(separator: ",")
        try await Self.run(status: #"{"observedGeneration":1,"disruptedPods":{\#(pods)}}"#) { server in
            let answer = try await Self.evict(server)
            #expect(answer.status == 403)
            #expect(answer["details.causes.0.reason"] == "DisruptionBudget")
        }
    }
}
