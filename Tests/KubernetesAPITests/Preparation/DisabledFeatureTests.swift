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
        DisabledFeatures.drop(from: &object, unlessIn: old?.underlying)
        return CoreV1.Pod(underlying: object)
    }

    @Test(arguments: [
        (#"{"hostUsers":false,"hostNetwork":true}"#, #"{"hostNetwork":true}"#),
        (#"{"resources":{"limits":{"cpu":"1"}},"containers":[{"name":"c"}]}"#, #"{"containers":[{"name":"c"}]}"#),
        (
            #"{"securityContext":{"supplementalGroupsPolicy":"Strict","seLinuxChangePolicy":"Recursive"}}"#,
            #"{"securityContext":{}}"#
        ),
        (
            #"{"containers":[{"name":"c","resizePolicy":[{"resourceName":"cpu","restartPolicy":"NotRequired"}]}]}"#,
            #"{"containers":[{"name":"c"}]}"#
        ),
        (
            #"{"containers":[{"name":"c","securityContext":{"procMount":"Unmasked"}}]}"#,
            #"{"containers":[{"name":"c","securityContext":{"procMount":"Default"}}]}"#
        ),
        (
            #"{"volumes":[{"name":"i","image":{"reference":"r"}},{"name":"e","emptyDir":{}}],"#
                + #""initContainers":[{"name":"n","volumeMounts":["#
                + #"{"name":"i","mountPath":"/i"},{"name":"e","mountPath":"/e"}]}]}"#,
            #"{"volumes":[{"name":"e","emptyDir":{}}],"initContainers":[{"name":"n","#
                + #""volumeMounts":[{"name":"e","mountPath":"/e"}]}]}"#
        ),
    ])
    func aNewPodLosesWhatBelongsToThem(_ sent: String, _ kept: String) throws {
        let (sent, kept) = (try Self.pod(sent), try Self.pod(kept))
        #expect(Self.dropped(sent) == kept)
        #expect(Self.dropped(kept) == kept)
        #expect(Self.dropped(sent, from: kept) == kept)
        #expect(Self.dropped(sent, from: sent) == sent, "who has used it may go on")
    }

    @Test func soDoesItsStatus() throws {
        let status = #"{"containerStatuses":[{"name":"c","user":{"linux":{"uid":1}},"resources":{}}]}"#
        let pod = Self.dropped(try Self.pod("{}", status: status))
        #expect(pod == (try Self.pod("{}", status: #"{"containerStatuses":[{"name":"c"}]}"#)))
    }
}
