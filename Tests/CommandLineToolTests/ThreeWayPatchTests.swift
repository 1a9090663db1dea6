import APIRules
import Documents
import KubernetesAPI
import Testing

@testable import CommandLineTool

@Suite struct ThreeWayPatchTests {
    private func merge(_ live: String, _ last: String?, _ modified: String) throws -> JSONValue {
        let live = try JSONParser.parse(live)
        let schema = AppsV1.Deployment.schema
        let patch = try ThreeWayPatch(
            last: JSONParser.parse(last ?? "null"),
            modified: JSONParser.parse(modified),
            live: live,
            schema: schema
        )
        return try Patch.strategic(patch.json, into: live, schema: schema)
    }

    @Test func keepsWhatOnlyTheServerKnows() throws {
        let merged = try self.merge(
            #"{"metadata":{"uid":"u"},"spec":{"replicas":3,"revisionHistoryLimit":10}}"#,
            #"{"spec":{"replicas":3}}"#,
            #"{"spec":{"replicas":5}}"#
        )
        #expect(merged == ["metadata": ["uid": "u"], "spec": ["replicas": 5, "revisionHistoryLimit": 10]])
    }

    @Test func removesWhatTheManifestNoLongerHas() throws {
        let merged = try self.merge(
            #"{"spec":{"replicas":3,"paused":true}}"#,
            #"{"spec":{"replicas":3,"paused":true}}"#,
            #"{"spec":{"paused":true}}"#
        )
        #expect(merged == ["spec": ["paused": true]])
    }

    @Test func mergesListsByTheirKey() throws {
        let containers = #"{"spec":{"template":{"spec":{"containers":"#
        let merged = try self.merge(
            containers
                + #"[{"name":"a","image":"1","imagePullPolicy":"Always"},{"name":"old"},{"name":"injected"}]}}}}"#,
            containers + #"[{"name":"a","image":"1"},{"name":"old"}]}}}}"#,
            containers + #"[{"name":"b","image":"9"},{"name":"a","image":"2"}]}}}}"#
        )
        let names = merged["spec"]?["template"]?["spec"]?["containers"]?.array?.map { $0["name"]?.string }
        // This is the order of kubectl 1.34.3, in which a new element takes the room that a deleted one has left.
        #expect(names == ["injected", "b", "a"])
        #expect(
            merged["spec"]?["template"]?["spec"]?["containers"]?.array?[2]
                == ["name": "a", "image": "2", "imagePullPolicy": "Always"]
        )
    }

    @Test func keepsElementsThatShareAKey() throws {
        func text(_ protocols: String...) -> String {
            let ports = protocols.map { #"{"containerPort":53,"protocol":"\#($0)"}"# }.joined(separator: ",")
            return #"{"spec":{"template":{"spec":{"containers":[{"name":"a","ports":[\#(ports)]}]}}}}"#
        }
        for (before, after) in [(text("TCP"), text("TCP", "UDP")), (text("TCP", "UDP"), text("UDP"))] {
            #expect(try self.merge(before, before, after) == JSONParser.parse(after))
        }
    }

    @Test func mergesListsOfPlainValuesWithAMergeStrategy() throws {
        let merged = try self.merge(
            #"{"metadata":{"finalizers":["server","mine"]}}"#,
            #"{"metadata":{"finalizers":["mine"]}}"#,
            #"{"metadata":{"finalizers":["new"]}}"#
        )
        #expect(merged == ["metadata": ["finalizers": ["new", "server"]]])
    }
}
