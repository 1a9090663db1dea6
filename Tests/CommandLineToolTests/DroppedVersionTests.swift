import ArgumentParser
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import Testing

@testable import ClientSession
@testable import CommandLineTool
@testable import History

/// What `undo --deleted --to 5` does if the history has dropped versions of that revision.
struct DroppedVersionTests {
    /// The past of one type, of which no object exists now.
    private struct Past {
        var then: [JSONValue] = []
        /// The objects that were deleted later, as they were at their deletion.
        var deleted: [JSONValue] = []
        var dropped: [String] = []
    }

    private static let types = [
        (group: "", plural: "configmaps", kind: "ConfigMap"),
        (group: "", plural: "persistentvolumeclaims", kind: "PersistentVolumeClaim"),
        (group: "apps", plural: "statefulsets", kind: "StatefulSet"),
        (group: "example.org", plural: "widgets", kind: "Widget"),
    ]

    private static func discovery(of groups: String...) -> JSONValue {
        let items = groups.map { group -> JSONValue in
            let resources = Self.types.filter { $0.group == group }.map { type -> JSONValue in
                let kind: JSONValue = ["group": .string(group), "version": "v1", "kind": .string(type.kind)]
                return [
                    "resource": .string(type.plural), "singularResource": .string(type.kind.lowercased()),
                    "scope": "Namespaced", "responseKind": kind, "verbs": ["watch"],
                ]
            }
            let version: JSONValue = ["version": "v1", "resources": .array(resources)]
            return ["metadata": ["name": .string(group)], "versions": [version]]
        }
        return ["items": .array(items)]
    }

    private static func object(_ apiVersion: JSONValue, _ kind: JSONValue, _ name: JSONValue) -> JSONValue {
        let spec: JSONValue = ["volumeClaimTemplates": [["metadata": ["name": "data"]]]]
        let metadata: JSONValue = ["name": name, "namespace": "default"]
        return [
            "apiVersion": apiVersion, "kind": kind, "metadata": metadata, "spec": kind == "StatefulSet" ? spec : [:],
        ]
    }

    private static func answer(_ request: APIRequest, from pasts: [String: Past]) -> JSONValue? {
        let path = request.path
        if path.hasPrefix("/martlet/history") { return ["at": ["revision": 5]] }
        if path == "/api" { return Self.discovery(of: "") }
        if path == "/apis" { return Self.discovery(of: "apps", "example.org") }
        guard request.verb == .list, let type = Self.types.first(where: { $0.plural == request.resource.resource })
        else { return nil }
        let past = pasts[type.plural] ?? Past()
        guard path.contains("history=true") else {
            let items = path.contains("atRevision=5") ? past.then : []
            return ["apiVersion": "v1", "kind": .string(type.kind + "List"), "items": .array(items)]
        }
        let changes = past.deleted.map { object -> JSONValue in ["revision": 9, "previous": object] }
        return ["changes": .array(changes), "dropped": .array(past.dropped.map { .string("default/\($0)") })]
    }

    /// Returns the objects that the command reports as created, and its error.
    private func undo(_ pasts: [String: Past]) async throws -> (created: [String], error: String) {
        let server = FakeServer { Self.answer($0, from: pasts) }
        let command = try UndoCommand.parse(["--deleted", "--to", "5"])
        var message = ""
        do { try await command.run(server.session) } catch { message = CommandError.describe(error) }
        return (server.output.split(separator: "\n").map { String($0.prefix { $0 != " " }) }, message)
    }

    @Test func aLaterVersionDoesNotTakeThePlaceOfADroppedOne() async throws {
        let maps = [Self.object("v1", "ConfigMap", "noisy"), Self.object("v1", "ConfigMap", "later")]
        let outcome = try await self.undo(["configmaps": Past(deleted: maps, dropped: ["noisy"])])
        #expect(outcome.created == ["configmap/later"])
        #expect(outcome.error == "")
    }

    @Test func aClaimLeadsToItsDataWithoutTheHistoryOfItsVolume() async throws {
        let annotations: JSONValue = [
            VolumeAnnotation.storageProvisioner: .string(LocalCSIDriver.name), VolumeAnnotation.selectedNode: "b",
        ]
        let json: JSONValue = ["metadata": ["name": "data", "annotations": annotations], "spec": ["volumeName": "v"]]
        let claim = Manifest(resource: ServedResource(CoreV1.PersistentVolumeClaim.self), json: json)
        let server = FakeServer { $0.path.contains("history=true") ? ["changes": []] : nil }
        var recreated = CoreV1.PersistentVolumeClaim()
        try await ClaimRecovery(claim, at: 5, server.session).prepare(&recreated)
        let expected = [LocalCSIDriver.formerVolumeKey: "v", VolumeAnnotation.selectedNode: "b"]
        #expect(recreated.metadata.annotations == expected)
    }

    @Test func aChartBringsBackTheClaimsOfADroppedStatefulSet() async throws {
        var charts = ServedResource(CoreV1.ConfigMap.self)
        charts.group = "helm.cattle.io"
        charts.kind = "HelmChart"
        charts.singular = "helmchart"
        let chart = Manifest(resource: charts, json: Self.object("helm.cattle.io/v1", "HelmChart", "shop"))
        let claims = ["data-db-0", "data-db-copy", "data-queue-0"].map {
            Self.object("v1", "PersistentVolumeClaim", $0)
        }
        let pasts = ["persistentvolumeclaims": Past(then: claims), "statefulsets": Past(dropped: ["db"])]
        let server = FakeServer { Self.answer($0, from: pasts) }
        let writer = try UndoCommand.parse(["helmchart/shop"]).writer(server.session, manager: "test")
        let found = try await ObjectRestorer(writer: writer, revision: 5).deletedClaims(of: chart, replacing: nil)
        #expect(found.map(\.name) == ["data-db-0"])
    }

    @Test func aDroppedClaimHoldsBackOnlyWhatMightReplaceIt() async throws {
        let sets = [Self.object("apps/v1", "StatefulSet", "db"), Self.object("apps/v1", "StatefulSet", "queue")]
        let outcome = try await self.undo([
            "configmaps": Past(then: [Self.object("v1", "ConfigMap", "app")]),
            "persistentvolumeclaims": Past(dropped: ["scratch", "data-queue-0"]),
            "statefulsets": Past(then: sets),
            "widgets": Past(then: [Self.object("example.org/v1", "Widget", "one")]),
        ])
        #expect(outcome.created == ["configmap/app", "statefulset.apps/db"])
        #expect(
            outcome.error.contains("queue was not undone, since the history has dropped persistentvolumeclaim/data-")
        )
        #expect(outcome.error.contains("undo widget.example.org/one by its name"))
    }
}
