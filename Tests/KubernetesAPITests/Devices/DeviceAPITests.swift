import APIRules
import Core
import Documents
import Foundation
import KubernetesAPI
import Testing
import Wire

/// The API of dynamic resource allocation. `answers.jsonl` has what kube-apiserver 1.32.3 made of each object.
struct DeviceAPITests {
    private static let gates = FeatureGates([.dynamicResourceAllocation])

    @Test func defaultsWireFormatAndErrorsAreKubeAPIServers() throws {
        let path = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "answers.jsonl")
        let lines = try Data(contentsOf: path).split(separator: UInt8(ascii: "\n"))
        #expect(lines.count > 30)
        for line in lines {
            let answer = try JSONParser.parse(Array(line))
            let sent = try #require(answer["sent"])
            let kind = GroupVersionKind(apiVersion: sent["apiVersion"]?.string ?? "", kind: sent["kind"]?.string ?? "")
            let resource = try #require(ResourceRegistry.builtIn(with: Self.gates).resource(of: kind))
            var object = try Message(resource.schema, json: sent.encoded)
            Defaults.apply(to: &object)
            let causes = answer["causes"]?.array?.compactMap(\.string) ?? []
            #expect(Validation.create(object, resource, features: Self.gates).map(\.description) == causes)
            guard let stored = answer["stored"] else { continue }
            #expect(object[2] == (try Message(resource.schema, json: stored.encoded))[2])
            let bytes = Base64.decode(answer["protobuf"]?.string ?? "").bytes ?? []
            let decoded = try Message(resource.schema, protobuf: bytes).jsonValue
            for part in ["spec", "status"] {
                #expect(decoded[part]?.encoded == stored[part]?.encoded, "\(kind) \(part)")
            }
        }
    }

    @Test func theGroupIsServedOnlyWithItsGate() {
        #expect(!ResourceRegistry.builtIn.groups.contains { $0.group == "resource.k8s.io" })
        #expect(ResourceRegistry.builtIn.resources(group: "resource.k8s.io", version: "v1beta1").isEmpty)
        #expect(
            ResourceRegistry.builtIn(with: Self.gates).resources(group: "resource.k8s.io", version: "v1beta1").count
                == 4
        )
    }

    @Test func anAllocationDoesNotChangeAndReservationsNeedOne() throws {
        func errors(from old: String, to new: String) throws -> [String] {
            let claims = try [old, new].map { status in
                let metadata = #""metadata":{"name":"c","namespace":"n","resourceVersion":"1"}"#
                let spec = #""spec":{"devices":{"requests":[{"name":"r"}]}}"#
                return try ResourceV1beta1.ResourceClaim(
                    json: Array("{\(metadata),\(spec),\"status\":{\(status)}}".utf8)
                )
            }
            let resource = try #require(ResourceV1beta1.ResourceClaim.resourceDefinition)
            return Validation.update(claims[1].underlying, from: claims[0].underlying, resource, subresource: "status")
                .map { "\($0.field)" }
        }
        func allocation(_ device: String, for request: String = "r") -> String {
            let result = #"{"request":"\#(request)","driver":"d.io","pool":"p","device":"\#(device)"}"#
            return #""allocation":{"devices":{"results":[\#(result)]}}"#
        }
        let reserved = #""reservedFor":[{"resource":"pods","name":"p","uid":"u"}]"#
        #expect(try errors(from: "", to: "\(allocation("a")),\(reserved)") == [])
        #expect(try errors(from: allocation("a"), to: "") == [])
        #expect(try errors(from: "", to: reserved) == ["status.reservedFor"])
        #expect(try errors(from: allocation("a"), to: allocation("b")) == ["status.allocation"])
        #expect(try errors(from: "", to: allocation("a", for: "s")) == ["status.allocation.devices.results[0].request"])
    }

    @Test(
        arguments: [
            ("device.driver == 'd.io'", true),
            ("device.attributes['d.io'].cores == 0 && !device.attributes['d.io'].busy", true),
            ("device.attributes['e.io'].model.startsWith('b')", false),
            ("has(device.attributes['unknown.io'].model)", false),
            ("'cores' in device.attributes['e.io']", false),
            ("device.capacity['d.io'].memory.compareTo(quantity('1024Mi')) == 0", true),
            ("device.attributes['d.io'].firmware.isLessThan(semver('1.2.3'))", true),
            ("device.attributes['d.io'].firmware.isGreaterThan(semver('1.2.3-rc.9'))", true),
            ("device.attributes['d.io'].firmware == semver('1.2.3-rc.10+build')", true),
            ("device.attributes['d.io'].firmware.minor() == 2 && !isSemver('1.02.3')", true),
            ("device.attributes['d.io'].missing", nil),
            ("device.attributes['d.io'].cores", nil),
        ] as [(String, Bool?)]
    )
    func selectorsSeeADeviceByDomain(expression: String, expected: Bool?) throws {
        let json = """
            {"attributes": {"cores": {"int": 0}, "busy": {"bool": false}, "e.io/model": {"string": "a100"},
             "firmware": {"version": "1.2.3-rc.10"}}, "capacity": {"memory": {"value": "1Gi"}}}
            """
        let device = try ResourceV1beta1.BasicDevice(json: Array(json.utf8))
        let program = try DeviceSelectorProgram(expression)
        #expect((try? program.matches(device, driver: "d.io")) == expected)
    }
}
