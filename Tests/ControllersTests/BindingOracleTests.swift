import APIRules
import ControllerRuntime
import Controllers
import Documents
import Foundation
import KubernetesAPI
import KubernetesClient
import TestPaths
import TestSupport
import Testing
import Wire

/// Compares the binder with kube-controller-manager. `Tests/StorageComparison/README.md` explains the cases.
struct BindingOracleTests {
    private typealias Claim = CoreV1.PersistentVolumeClaim
    private typealias Volume = CoreV1.PersistentVolume

    @Test func bindingsAreThoseOfKubernetes() throws {
        let recorded = Repository.path("Tests/StorageComparison/bindings.jsonl.xz")
        let path = ProcessInfo.processInfo.environment["MARTLET_BINDING_CASES"] ?? recorded
        let xz = TestProgram("/usr/bin/xz", ["--decompress", "--force", "--stdout", path], errors: .inherited)
        let lines = try xz.runBlocking().bytes.split(separator: UInt8(ascii: "\n"))
        #expect(lines.count >= (path == recorded ? 2000 : 1))
        let differences = try lines.compactMap { try Self.difference(JSONParser.parse(Array($0))) }
        #expect(differences.count == 0, "\(differences.prefix(20).joined(separator: "\n"))")
    }

    /// Plays a case, and describes the first step after which the answers differ.
    private static func difference(_ scenario: JSONValue) throws -> String? {
        var simulation = Simulation([VolumeBinderController()])
        for (index, step) in try #require(scenario["steps"]?.array).enumerated() {
            for action in try #require(step["actions"]?.array) { try Self.take(action, in: &simulation) }
            simulation.settle()
            let right = Set(try #require(step["answer"]?.array).compactMap(\.string))
            let seen = Set(Self.outline(simulation.world) + simulation.events)
            guard seen != right else { continue }
            return "seed \(scenario["seed"]?.integer ?? 0), step \(index): only Kubernetes has "
                + "\(right.subtracting(seen).sorted()), only Martlet has \(seen.subtracting(right).sorted())"
        }
        return nil
    }

    private static func take(_ action: JSONValue, in simulation: inout Simulation) throws {
        let schemas = [Claim.schema, Volume.schema, StorageV1.StorageClass.schema]
        let schema = try #require(schemas.first { $0.shortName == action["kind"]?.string })
        let resource = schema == Claim.schema ? Claim.resource : Volume.resource
        let key = ObjectKey(namespace: schema == Claim.schema ? "default" : "", name: action["name"]?.string ?? "")
        let body = action["body"] ?? .null
        switch action["verb"]?.string {
        case "create":
            let uid = simulation.world.list(Claim.self).first?.metadata.uid ?? ""
            var object = try JSONParser.parse(Array(body.text.replacing("$UID", with: uid).utf8))
            // The API server gives a new volume or claim its first phase.
            if action["kind"] != "StorageClass" { object = Patch.merge(["status": ["phase": "Pending"]], into: object) }
            simulation.create(try Message(schema, json: object.encoded))
        case "patch":
            guard let object = simulation.world[resource][key] else { return }
            simulation.store(try Message(schema, json: Patch.merge(body, into: object.jsonValue).encoded))
        default:
            simulation.delete(resource, key)
        }
    }

    /// The lines that `outline` in `bindings.py` makes.
    private static func outline(_ world: World) -> [String] {
        let claims = world.list(Claim.self)
        let volumes = world.list(Volume.self).flatMap { volume in
            let uid = volume.spec.claimRef?.uid ?? ""
            let state = claims.contains { $0.metadata.uid == uid } ? "live" : "gone"
            let facts = [
                "phase": volume.status.phase.rawValue, "message": volume.status.message,
                "claim": volume.spec.claimRef?.name ?? "", "uid": uid.isEmpty ? "" : state,
            ]
            return Self.lines(volume.metadata, facts)
        }
        return volumes + claims.flatMap(Self.outline)
    }

    private static func outline(_ claim: Claim) -> [String] {
        let facts = [
            "phase": claim.status.phase.rawValue, "volume": claim.spec.volumeName,
            "capacity": claim.status.capacity["storage"]?.string ?? "",
            "modes": claim.status.accessModes.map(\.rawValue).joined(separator: " "),
            "attributes": claim.status.currentVolumeAttributesClassName ?? "",
        ]
        return Self.lines(claim.metadata, facts)
    }

    private static func lines(_ metadata: MetaV1.ObjectMeta, _ facts: [String: String]) -> [String] {
        (Array(facts) + metadata.annotations).filter { !$0.value.isEmpty }.map { "\(metadata.name) \($0): \($1)" }
    }
}
