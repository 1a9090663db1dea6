import Documents
import KubernetesAPI
import Testing

@testable import APIServer

/// The fields of workloads whose feature gates can be switched off.
struct WorkloadGateTests {
    @Test(arguments: [false, true]) func minReplicasMayBeZeroBehindItsGate(isOn: Bool) async throws {
        try await TestServer.run {
            $0.features = FeatureGates(without: isOn ? [] : [.hpaScaleToZero])
        } _: { server in
            let autoscaler = """
                {"metadata":{"name":"a"},
                "spec":{"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"a"},
                "minReplicas":0,"maxReplicas":2,"metrics":[{"type":"External",
                "external":{"metric":{"name":"queue"},"target":{"type":"Value","value":"1"}}}]}}
                """
            let path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers"
            let answer = try await server.send("POST", path, autoscaler)
            let errorText = "Invalid value: 0: must be greater than or equal to 1"
            #expect(answer.status == (isOn ? 201 : 422))
            #expect(answer["details.causes.0.message"]?.string == (isOn ? nil : errorText))
        }
    }

    @Test(arguments: [false, true]) func maxUnavailableIsKeptBehindItsGate(isOn: Bool) async throws {
        try await TestServer.run {
            $0.features = FeatureGates(without: isOn ? [] : [.maxUnavailableStatefulSet])
        } _: { server in
            var answers: [String] = []
            for value in ["null", "3", "0", #""101%""#] {
                let set = """
                    {"metadata":{"generateName":"s"},"spec":{"selector":{"matchLabels":{"a":"b"}},
                    "updateStrategy":{"rollingUpdate":{"maxUnavailable":\(value)}},
                    "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}
                    """
                let answer = try await server.send("POST", "/apis/apps/v1/namespaces/default/statefulsets", set)
                answers.append(answer["spec.updateStrategy.rollingUpdate.maxUnavailable"]?.text ?? "\(answer.status)")
            }
            #expect(answers == (isOn ? ["1", "3", "422", "422"] : ["201", "201", "201", "201"]))
        }
    }
}
