import Core
import Documents
import Foundation
import KubernetesAPI
import Testing
import Wire

@Suite struct JSONCodecTests {
    @Test func writesADeploymentAsKubernetesDoes() throws {
        let deployment = AppsV1.Deployment {
            $0.metadata.name = "web"
            $0.metadata.labels = ["b": "2", "a": "<1>"]
            $0.spec.replicas = 0
            $0.spec.template.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.resources.limits = ["cpu": Resource.Quantity { $0.string = "100m" }]
                    $0.ports = [CoreV1.ContainerPort { $0.containerPort = 80 }]
                    $0.livenessProbe = CoreV1.Probe {
                        $0.handler.httpGet = CoreV1.HTTPGetAction { $0.port = IntStr.IntOrString { $0.intVal = 80 } }
                    }
                }
            ]
        }
        #expect(
            String(decoding: deployment.json(), as: UTF8.self)
                == #"{"kind":"Deployment","apiVersion":"apps/v1","metadata":{"name":"web","#
                + #""labels":{"a":"\u003c1\u003e","b":"2"}},"spec":{"replicas":0,"selector":null,"template":"#
                + #"{"metadata":{},"spec":{"containers":[{"name":"c","#
                + #""ports":[{"containerPort":80}],"#
                + #""resources":{"limits":{"cpu":"100m"}},"livenessProbe":{"httpGet":{"port":80}}}]}},"#
                + #""strategy":{}},"status":{}}"#
        )
    }

    /// Texts are written eight bytes at a time where they can be: every character has to be seen at every place.
    @Test func charactersAreEscapedWhereverTheyStand() throws {
        let scalars = (1..<256).compactMap(UnicodeScalar.init) + ["\u{2028}", "\u{2029}", "\u{20ac}", "\u{1f600}"]
        for place in 0..<17 {
            let texts = scalars.map { scalar in
                String(repeating: "a", count: place) + String(scalar) + String(repeating: "b", count: 16 - place)
            }
            let written = JSONValue.array(texts.map(JSONValue.string)).encoded
            #expect(try JSONDecoder().decode([String].self, from: Data(written)) == texts)
            let bare = written.filter { $0 < 0x20 || $0 == UInt8(ascii: "<") || $0 == UInt8(ascii: ">") || $0 == 0x26 }
            #expect(bare.isEmpty, "Go writes these as \\u00xx")
            let endsLine = String(decoding: written, as: UTF8.self).unicodeScalars.contains { scalar in
                scalar == "\u{2028}" || scalar == "\u{2029}"
            }
            #expect(!endsLine)
        }
    }

    @Test func readsBackWhatItWrites() throws {
        let text = """
            {"kind":"Pod","apiVersion":"v1","metadata":{"name":"p","creationTimestamp":"2024-02-29T12:00:01Z"},
             "spec":{"volumes":[{"name":"v","emptyDir":{}}],"containers":[{"name":"c","image":"i","envFrom":
             [{"configMapRef":{"name":"m","optional":false}}]}]},"status":{}}
            """
        let pod = try CoreV1.Pod(json: [UInt8](text.utf8))
        #expect(pod.metadata.creationTimestamp.seconds == 1_709_208_001)
        #expect(pod.spec.volumes.first?.volumeSource.emptyDir != nil)
        #expect(pod.spec.containers.first?.envFrom.first?.configMapRef?.optional == false)
        #expect(try CoreV1.Pod(json: pod.json()) == pod)
        #expect(try CoreV1.Pod(protobuf: pod.protobuf()) == pod)
    }

    /// Install files name the type of claim templates, and clients read it there.
    @Test func claimTemplatesSayWhatTheyAre() throws {
        let text =
            #"{"spec":{"volumeClaimTemplates":[{"apiVersion":"v1","kind":"PersistentVolumeClaim","#
            + #""metadata":{"name":"data"}},{"metadata":{"name":"logs"}}]}}"#
        var decoder = MessageJSONDecoder()
        let set = try decoder.decode(JSONParser.parse(text), as: AppsV1.StatefulSet.schema)
        #expect(decoder.unknownFields == [])
        let written = MessageJSONEncoder.encode(set)
        let claims = try #require(JSONParser.parse(written)["spec"]?["volumeClaimTemplates"]?.array)
        #expect(claims.map { $0["kind"]?.string } == ["PersistentVolumeClaim", "PersistentVolumeClaim"])
        #expect(claims.map { $0["apiVersion"]?.string } == ["v1", "v1"])
        #expect(ProtobufJSONEncoder.encode(set.schema, set.protobuf()[...]) == written)
        // Elsewhere claims are only listed.
        let list = CoreV1.PersistentVolumeClaimList { $0.items = [CoreV1.PersistentVolumeClaim()] }
        #expect(try JSONParser.parse(list.json())["items"]?.array?.first?["kind"] == nil)
    }

    @Test func typeOfAnInnerObjectIsText() throws {
        let text = #"{"spec":{"volumeClaimTemplates":[{"kind":7}]}}"#
        var decoder = MessageJSONDecoder()
        #expect(throws: JSONError.self) {
            try decoder.decode(JSONParser.parse(text), as: AppsV1.StatefulSet.schema)
        }
    }

    @Test func emptyListsHaveItems() {
        #expect(
            String(decoding: CoreV1.PodList().json(), as: UTF8.self)
                == #"{"kind":"PodList","apiVersion":"v1","metadata":{},"items":[]}"#
        )
    }

    @Test func notesUnknownAndDuplicateFieldsByPath() throws {
        let text = #"{"spec":{"containers":[{"name":"a","foo":1,"name":"b"}],"bar":{}},"spec2":0}"#
        var parser = JSONParser([UInt8](text.utf8))
        var decoder = MessageJSONDecoder()
        let pod = try decoder.decode(parser.parse(), as: CoreV1.Pod.schema)
        #expect(parser.duplicates == ["spec.containers[0].name"])
        #expect(decoder.unknownFields == ["spec.containers[0].foo", "spec.bar", "spec2"])
        #expect(CoreV1.Pod(underlying: pod).spec.containers.first?.name == "b")
    }

    @Test(arguments: [
        (
            #"{"spec":{"replicas":"3"}}"#,
            "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32"
        ),
        (
            #"{"spec":{"template":{"spec":{"containers":{}}}}}"#,
            "json: cannot unmarshal object into Go struct field PodSpec.spec.template.spec.containers"
                + " of type []v1.Container"
        ),
        (
            #"{"spec":{"paused":1}}"#,
            "json: cannot unmarshal number into Go struct field DeploymentSpec.spec.paused of type bool"
        ),
        (
            #"{"metadata":{"labels":{"a":1}}}"#,
            "json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string"
        ),
        (
            #"{"metadata":{"labels":"text"}}"#,
            "json: cannot unmarshal string into Go struct field ObjectMeta.metadata.labels of type map[string]string"
        ),
    ])
    func saysWhichFieldHasTheWrongType(text: String, message: String) {
        #expect { try AppsV1.Deployment(json: [UInt8](text.utf8)) } throws: { ($0 as? JSONError)?.message == message }
    }

    @Test(arguments: [
        ("{", "unexpected end of JSON input"),
        ("{a", "invalid character 'a' looking for beginning of object key string"),
        ("[1 2]", "invalid character '2' after array element"), ("tru", "unexpected end of JSON input"),
        ("{} x", "invalid character 'x' after top-level value"), ("", "unexpected end of JSON input"),
        (String(repeating: "[", count: 100_000), "exceeded max depth"),
    ])
    func refusesWhatIsNoJSON(text: String, message: String) {
        #expect { try JSONParser.parse(text) } throws: { ($0 as? JSONError)?.message == message }
    }

    @Test(arguments: [
        (0.5, "0.5"), (1e21, "1e+21"), (1e-7, "1e-7"), (1.5e20, "150000000000000000000"),
        (1.5e-5, "0.000015"),
        (-2, "-2"),
    ])
    func writesNumbersAsGoDoes(number: Double, text: String) {
        #expect(JSONValue.double(number).text == text)
    }

    @Test(arguments: [
        (0, "0s"), (1_500_000_000, "1.5s"), (5_400_000_000_000, "1h30m0s"), (100_000_000, "100ms"), (-1000, "-1µs"),
    ])
    func durationsRoundTrip(nanoseconds: Int64, text: String) {
        #expect(DurationText.encode(nanoseconds: nanoseconds) == text)
        #expect(DurationText.decode(text) == nanoseconds)
    }

    @Test func timesRoundTrip() {
        for seconds: Int64 in stride(from: -62_000_000_000, to: 200_000_000_000, by: 987_654_321) {
            #expect(TimeText.decode(TimeText.encode(seconds: seconds))?.seconds == seconds)
        }
        #expect(TimeText.encode(seconds: 951_782_400) == "2000-02-29T00:00:00Z")
        #expect(TimeText.decode("2024-01-01T01:00:00.25+01:00")?.seconds == 1_704_067_200)
        #expect(TimeText.decode("2024-02-30T00:00:00Z") == nil)
    }

    @Test func base64RoundTrips() {
        for count in 0..<40 {
            let bytes = (0..<count).map { UInt8(truncatingIfNeeded: $0 * 37) }
            #expect(Base64.decode(Base64.encode(bytes)).bytes == bytes)
        }
        #expect(Base64.decode("AAA").bytes == nil)
        #expect(Base64.decode("A=A=").bytes == nil)
    }
}
