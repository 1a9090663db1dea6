import Documents
import KubernetesClient
import Testing

@testable import ClientSession
@testable import Why

/// The causes that `why` finds in an object's own status.
struct InvestigationTests {
    private func cause(_ type: String, _ yaml: String) async throws -> Cause? {
        let resource = try ServedResources.builtIn.resource(named: type)
        let object = Manifest(resource: resource, json: try YAMLReader.value(Array(yaml.utf8)))
        let evidence = try await Evidence(FakeServer().session, probes: false)
        return await Investigation(evidence: evidence).cause(of: object)
    }

    @Test(arguments: [
        ("terminated: {exitCode: 137, reason: OOMKilled}", "at its pod's limit of 20Mi"),
        ("terminated: {exitCode: 137, reason: RestartingAllContainers}", "restarts all of its containers"),
        ("terminated: {exitCode: 0}", "finishes, and is restarted"),
        ("waiting: {reason: ErrImagePull, message: no shop-data}", "the image shop-data of a volume cannot"),
        ("waiting: {reason: ErrImagePull, message: no shop}", "the image shop cannot"),
    ])
    func aContainerIsJudgedWithItsPod(state: String, message: String) async throws {
        let pod = """
            spec:
              nodeName: a
              restartPolicy: Never
              resources: {limits: {memory: 20Mi}}
              volumes: [{image: {reference: sh}}, {image: {reference: shop-data}}]
              containers: [{name: c, image: shop, restartPolicy: Always}]
            status: {containerStatuses: [{name: c, state: {\(state)}}]}
            """
        let cause = try #require(try await self.cause("pods", pod))
        #expect(cause.message.contains(message))
    }

    @Test(arguments: ["Healthy", "Unknown", "Unhealthy"])
    func aReadyPodIsUnwellWithABrokenDevice(health: String) async throws {
        let pod = """
            status:
              conditions: [{type: Ready, status: "True"}]
              containerStatuses: [{allocatedResourcesStatus: [{resources: [{resourceID: d, health: \(health)}]}]}]
            """
        let cause = try await self.cause("pods", pod)
        #expect(cause?.message == (health == "Unhealthy" ? "its device d is unhealthy" : nil))
    }

    @Test(arguments: ["type: Failed, status: 'True'", "type: Ready, status: 'False'"], [true, false])
    func aConditionIsQuoted(condition: String, isDeleted: Bool) async throws {
        let metadata = isDeleted ? "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}\n" : ""
        let cause = try await self.cause(
            "servicecidrs",
            metadata + "status: {conditions: [{\(condition), message: m}]}"
        )
        #expect(cause?.details == ["m"])
    }
}
