import APIRules
import Core
import Documents
import Foundation
import KubernetesAPI
import TestPaths
import Testing
import Wire

/// The API of dynamic resource allocation. `answers.jsonl` has what kube-apiserver 1.32.3 made of each object.
/// Validation is tested by the transcript `devices.txt`.
struct DeviceAPITests {
    @Test func objectsOfTheBetaVersionConvertWithoutLoss() throws {
        let path = Repository.root.appending(path: "Tests/KubernetesAPITests/Devices/answers.jsonl")
        let lines = try Data(contentsOf: path).split(separator: UInt8(ascii: "\n"))
        #expect(lines.count >= 4)
        for line in lines {
            let answer = try JSONParser.parse(Array(line))
            let sent = try #require(answer["sent"])
            func resource(_ version: String) throws -> ResourceDefinition {
                let kind = GroupVersionKind(
                    group: "resource.k8s.io",
                    version: version,
                    kind: sent["kind"]?.string ?? ""
                )
                return try #require(ResourceRegistry.known(kind))
            }
            let beta = try resource("v1beta1")
            let stable = try resource("v1")
            var object = try Message(beta.schema, json: sent.encoded)
            Defaults.apply(to: &object)
            let stored = try Message(beta.schema, protobuf: Base64.decode(answer["protobuf"]?.string ?? "").bytes ?? [])
            #expect(object.jsonValue["spec"] == stored.jsonValue["spec"])
            let converted = FieldConversion.convert(stored, to: stable.schema)
            #expect(Validation.create(converted, stable).isEmpty)
            #expect(FieldConversion.convert(converted, to: beta.schema) == stored)
        }
    }

    private static func errors(_ kind: String, spec: String) throws -> [FieldError] {
        let name = GroupVersionKind(group: "resource.k8s.io", version: "v1", kind: kind)
        let resource = try #require(ResourceRegistry.known(name))
        return Validation.create(try Message(resource.schema, json: Array(#"{"spec":\#(spec)}"#.utf8)), resource)
    }

    @Test(arguments: [63, 64])
    func onlyARequestWithAShortNameHasItsSubrequestsListed(length: Int) throws {
        let name = String(repeating: "r", count: length)
        let spec = """
            {"devices":{"requests":[{"name":"\(name)","firstAvailable":[{"name":"s"}]}],
             "config":[{"requests":["\(name)/s"]}]}}
            """
        let errors = try Self.errors("ResourceClaim", spec: spec)
        #expect(errors.contains { $0.detail.hasPrefix("must be the name of a request") } == (length == 64))
    }

    @Test func tooManyValidValuesMakeOneError() throws {
        let spec = """
            {"devices":[{"allowMultipleAllocations":true,"capacity":{"m":{"value":"11",
             "requestPolicy":{"default":"1","validValues":["11","10","9","8","7","6","5","4","3","2","1"]}}}}]}
            """
        let errors = try Self.errors("ResourceSlice", spec: spec)
        #expect(errors.count { $0.field.description.contains("validValues") } == 1)
    }

    @Test func betaVersionsAreServedOnRequest() throws {
        func versions(gates: String = "", _ config: String) throws -> [String] {
            var features = try FeatureGates(parsing: gates)
            try features.apply(runtimeConfig: config)
            return ResourceRegistry.builtIn(with: features).resources.filter { $0.kind == "DeviceClass" }.map(\.version)
        }
        #expect(try versions("apps/v1=true,api/alpha=false") == ["v1"])
        #expect(try versions("resource.k8s.io/v1beta2") == ["v1", "v1beta2"])
        #expect(try versions("api/beta=true,resource.k8s.io/v1beta2=false") == ["v1", "v1beta1"])
        #expect(try versions(gates: "AllBeta=true", "") == ["v1"])
        for wrong in ["apps/v1=false", "api/all=false", "api/alpha", "resource.k8s.io/v1alpha3", "api/beta=maybe"] {
            #expect(throws: FeatureGates.ParsingError.self) { try versions(wrong) }
        }
    }

    @Test func aPodPaysForOnlyOneClaimOfItsExtendedResources() throws {
        let container = #"{"resources":{"requests":{"d.io/gpu":"2"}}}"#
        let pod = try CoreV1.Pod(json: Array(#"{"metadata":{"uid":"u"},"spec":{"containers":[\#(container)]}}"#.utf8))
        let claims = try ["first", "second"].map { name in
            let json = """
                {"metadata":{"name":"\(name)","annotations":{"\(ResourceClaims.extendedAnnotation)":"true"},
                 "ownerReferences":[{"kind":"Pod","uid":"u","controller":true}]},"spec":{"devices":{"requests":[
                 {"firstAvailable":[{"deviceClassName":"c","count":3},{"deviceClassName":"c","count":1}]}]}}}
                """
            return try ResourceV1.ResourceClaim(json: Array(json.utf8))
        }
        let classes = [
            ResourceV1.DeviceClass {
                $0.metadata.name = "c"
                $0.spec.extendedResourceName = "d.io/gpu"
            }
        ]
        let quota = DeviceQuota(classes: classes, claims: claims)
        let now = Instant(nanosecondsSinceEpoch: 0)
        #expect(claims.map { quota.usage(of: $0, pod: pod, now: now)["requests.d.io/gpu"]?.value } == [1, 3])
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
            ("cel.bind(own, device.attributes['d.io'], own.busy || device.allowMultipleAllocations)", false),
            ("device.attributes['d.io'].missing", nil),
            ("device.attributes['d.io'].cores", nil),
        ] as [(String, Bool?)]
    )
    func selectorsSeeADeviceByDomain(expression: String, expected: Bool?) throws {
        let json = """
            {"attributes": {"cores": {"int": 0}, "busy": {"bool": false}, "e.io/model": {"string": "a100"},
             "firmware": {"version": "1.2.3-rc.10"}}, "capacity": {"memory": {"value": "1Gi"}}}
            """
        let device = try ResourceV1.Device(json: Array(json.utf8))
        let program = try DeviceSelectorProgram(expression)
        var cost: UInt64 = 0
        let verdict = try? program.matches(device, driver: "d.io", cost: &cost)
        #expect(verdict == expected)
    }
}
