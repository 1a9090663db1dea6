import APIRules
import KubernetesAPI
import Testing

/// What belongs to features that are switched off does not get into objects.
struct DisabledFeatureTests {
    private static func pod(_ spec: String, status: String = "{}") throws -> CoreV1.Pod {
        try CoreV1.Pod(json: Array(#"{"metadata":{"name":"p"},"spec":\#(spec),"status":\#(status)}"#.utf8))
    }

    private static func dropped(_ pod: CoreV1.Pod, from old: CoreV1.Pod? = nil) -> CoreV1.Pod {
        var object = pod.underlying
        let gates = FeatureGates(without: [.envFiles, .podLevelResources])
        DisabledFeatures.drop(from: &object, unlessIn: old?.underlying, gates)
        return CoreV1.Pod(underlying: object)
    }

    @Test(arguments: [
        (#"{"volumes":[{"emptyDir":{"mode":448}}]}"#, #"{"volumes":[{"emptyDir":{}}]}"#),
        (#"{"resources":{"limits":{"cpu":"1"}},"containers":[{"name":"c"}]}"#, #"{"containers":[{"name":"c"}]}"#),
        (#"{"schedulingGroup":{"podGroupName":"g"},"hostPID":true}"#, #"{"hostPID":true}"#),
        (
            #"{"containers":[{"env":[{"name":"A","valueFrom":{"fileKeyRef":{"key":"A"}}}]}]}"#,
            #"{"containers":[{"env":[{"name":"A","valueFrom":{}}]}]}"#
        ),
    ])
    func aNewPodLosesWhatBelongsToThem(_ sent: String, _ kept: String) throws {
        let sent = try Self.pod(sent)
        let kept = try Self.pod(kept)
        #expect(Self.dropped(sent) == kept)
        #expect(Self.dropped(kept) == kept)
        #expect(Self.dropped(sent, from: kept) == kept)
        #expect(Self.dropped(sent, from: sent) == sent, "who has used it may go on")
    }

    @Test func soDoesItsStatus() throws {
        let status = #"{"containerStatuses":[{"name":"c","stopSignal":"SIGTERM"}]}"#
        let pod = Self.dropped(try Self.pod("{}", status: status))
        #expect(pod == (try Self.pod("{}", status: #"{"containerStatuses":[{"name":"c"}]}"#)))
    }
}
