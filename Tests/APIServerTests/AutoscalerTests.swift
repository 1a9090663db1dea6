import Documents
import KubernetesAPI
import Testing
import Transport

/// Autoscalers in both of their versions.
struct AutoscalerTests {
    private static let path = "/namespaces/default/horizontalpodautoscalers"
    private static let old = "/apis/autoscaling/v1" + path
    private static let new = "/apis/autoscaling/v2" + path
    private static let prefix = "autoscaling.alpha.kubernetes.io/"

    private static let body = """
        {"metadata":{"name":"a","annotations":{"mine":"stays"}},"spec":{"maxReplicas":5,
        "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"d"},
        "metrics":[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization",
        "averageUtilization":70}}},
        {"type":"Resource","resource":{"name":"memory","target":{"type":"AverageValue","averageValue":"1Gi"}}},
        {"type":"Pods","pods":{"metric":{"name":"hits"},"target":{"type":"AverageValue","averageValue":"10"}}},
        {"type":"Object","object":{"describedObject":{"kind":"Service","name":"s"},"metric":{"name":"r"},
        "target":{"type":"AverageValue","averageValue":"3"}}},
        {"type":"External","external":{"metric":{"name":"q","selector":{"matchLabels":{"a":"b"}}},
        "target":{"type":"Value","value":"30"}}}],
        "behavior":{"scaleDown":{"selectPolicy":"Min","policies":[{"type":"Pods","value":1,"periodSeconds":60}]}}}}
        """

    private static let status = """
        {"status":{"currentReplicas":1,"desiredReplicas":2,"conditions":[{"type":"AbleToScale","status":"True",
        "lastTransitionTime":"2024-01-02T03:04:05Z","reason":"r","message":"m"}],
        "currentMetrics":[{"type":"Resource","resource":{"name":"cpu","current":{"averageUtilization":40,
        "averageValue":"200m"}}}]}}
        """

    @Test func whoWritesByTheOldVersionLosesNothing() async throws {
        try await TestServer.run { server in
            #expect(try await server.send("POST", Self.new, Self.body).status == 201)
            #expect(try await server.mergePatch(Self.new + "/a/status", Self.status).status == 200)
            let before = try await server.send("GET", Self.new + "/a")
            let shown = try await server.send("GET", Self.old + "/a")
            #expect(shown["spec.targetCPUUtilizationPercentage"] == 70)
            #expect(shown["status.currentCPUUtilizationPercentage"] == 40)
            let annotations = shown["metadata"]?["annotations"]
            #expect(annotations?["mine"] == "stays")
            // As Kubernetes writes them.
            #expect(
                annotations?[Self.prefix + "metrics"]?.string
                    == #"[{"type":"Resource","resource":{"name":"memory","targetAverageValue":"1Gi"}},"#
                    + #"{"type":"Pods","pods":{"metricName":"hits","targetAverageValue":"10"}},"#
                    + #"{"type":"Object","object":{"target":{"kind":"Service","name":"s"},"metricName":"r","#
                    + #""targetValue":"0","averageValue":"3"}},{"type":"External","external":{"metricName":"q","#
                    + #""metricSelector":{"matchLabels":{"a":"b"}},"targetValue":"30"}}]"#
            )
            #expect(
                annotations?[Self.prefix + "behavior"]?.string
                    == #"{"ScaleUp":{"StabilizationWindowSeconds":0,"SelectPolicy":"Max","Policies":["#
                    + #"{"Type":"Pods","Value":4,"PeriodSeconds":15},{"Type":"Percent","Value":100,"PeriodSeconds":15}"#
                    + #"],"Tolerance":null},"ScaleDown":{"StabilizationWindowSeconds":null,"SelectPolicy":"Min","#
                    + #""Policies":[{"Type":"Pods","Value":1,"PeriodSeconds":60}],"Tolerance":null}}"#
            )
            #expect(
                annotations?[Self.prefix + "conditions"]?.string
                    == #"[{"type":"AbleToScale","status":"True","lastTransitionTime":"2024-01-02T03:04:05Z","#
                    + #""reason":"r","message":"m"}]"#
            )
            #expect(
                annotations?[Self.prefix + "current-metrics"]?.string
                    == #"[{"type":"Resource","resource":{"name":"cpu","currentAverageUtilization":40,"#
                    + #""currentAverageValue":"200m"}}]"#
            )
            let sent = shown.text.replacing(#""maxReplicas":5"#, with: #""maxReplicas":9"#)
            #expect(try await server.send("PUT", Self.old + "/a", sent).status == 200)
            let after = try await server.send("GET", Self.new + "/a")
            #expect(after["spec.maxReplicas"] == 9)
            #expect(after["spec.behavior"] == before["spec.behavior"])
            #expect(after["status"] == before["status"])
            #expect(after["metadata.annotations"] == ["mine": "stays"])
            let types = { (object: TestResponse) in
                Set((object["spec.metrics"]?.array ?? []).map(\.text))
            }
            #expect(types(after) == types(before))
        }
    }

    @Test func theOldVersionWithoutATargetMeansEightyPercent() async throws {
        try await TestServer.run { server in
            let body = """
                {"metadata":{"name":"a","annotations":{"\(Self.prefix)metrics":"nonsense"}},
                "spec":{"maxReplicas":5,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"d"}}}
                """
            #expect(try await server.send("POST", Self.old, body).status == 201)
            let made = try await server.send("GET", Self.new + "/a")
            #expect(made["spec.metrics.0.resource.target.averageUtilization"] == 80)
            #expect(made["metadata.annotations"] == nil)
        }
    }
}
