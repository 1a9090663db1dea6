import ControllerRuntime
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Controllers

struct StorageMigrationTests {
    private typealias Migration = StorageMigrationV1.StorageVersionMigration
    private typealias Definition = APIExtensionsV1.CustomResourceDefinition

    private let widgets = GroupVersionResource(group: "example.com", version: "v2", resource: "widgets")
    private let migration = Migration {
        $0.metadata.name = "m"
        $0.spec.resource.group = "example.com"
        $0.spec.resource.resource = "widgets"
    }

    private func page(_ versions: [String], next: String = "") -> JSONValue {
        let items = versions.map { version -> JSONValue in
            ["metadata": ["name": .string("w\(version)"), "resourceVersion": .string(version)]]
        }
        return ["metadata": ["resourceVersion": "10", "continue": .string(next)], "items": .array(items)]
    }

    /// Runs a pass that began at version 10, and returns the paths of its requests below the resource's, and its end.
    private func pass(_ answers: [Inquiry.Answer]) throws -> (requests: [String], end: String?) {
        var migration = self.migration
        var answers = answers[...]
        var paths = [String]()
        migration.status.resourceVersion = "10"
        let now = Instant(nanosecondsSinceEpoch: 0)
        var result = MigrationPass(migration: migration, resource: self.widgets, now: now).start()
        while case .api(let requests, let decide) = result.inquiry {
            paths += requests.map { $0.path.replacing("/apis/example.com/v2/widgets", with: "") }
            try #require(requests.count <= answers.count)
            result = decide(requests.map { _ in answers.removeFirst() })
        }
        guard case .updateStatus(let object) = result.writes.first?.action else {
            return (paths, result.failure?.description)
        }
        return (paths, Migration(underlying: object).status.conditions.last?.type)
    }

    @Test func olderObjectsOfAllPagesAreWritten() throws {
        var expired = StatusError.expired("too old")
        expired.status.metadata.continue = "b"
        let (requests, end) = try self.pass([
            .success(self.page(["9", "11"], next: "a")), .failure(StatusError(.conflict, "changed")), .failure(expired),
            .success(self.page(["10"])), .success([:]),
        ])
        #expect(requests == ["?limit=250", "/w9", "?limit=250&continue=a", "?limit=250&continue=b", "/w10"])
        #expect(end == "Succeeded")
    }

    @Test func onlyARejectionFailsTheMigration() throws {
        let page = Inquiry.Answer.success(self.page(["9"]))
        #expect(try self.pass([page, .failure(StatusError(.forbidden, "no"))]).end == "Failed")
        #expect(try self.pass([page, .failure(StatusError(.internalError, "later"))]).end == "later")
    }

    @Test(arguments: ["succeeds", "fails", "overtaken"]) func storedVersionsGoOnlyIfNoObjectHasThem(_ course: String)
        throws
    {
        let json = """
            {"metadata":{"name":"widgets.example.com"},
            "spec":{"group":"example.com","versions":[{"name":"v1"},{"name":"v2","served":true,"storage":true}]},
            "status":{"acceptedNames":{"plural":"widgets"},"storedVersions":["v1","v2"],
            "conditions":[{"type":"Established","status":"True"}]}}
            """
        let key = ObjectKey(name: "widgets.example.com")
        var simulation = Simulation([StorageMigrationController(resources: .builtIn)])
        if course != "fails" { simulation.metrics["/apis/example.com/v2/widgets?limit=250"] = self.page(["9"]) }
        simulation.create(try Definition(json: Array(json.utf8)))
        simulation.create(self.migration)
        _ = simulation.step()
        #expect(simulation.world.get(Definition.self, key)?.isTrue(.storageMigrating) == true)
        if course == "overtaken" { simulation.change(Definition.self, key) { $0.spec.versions[0].served = true } }
        simulation.settle()
        let migration = try #require(simulation.world.list(Migration.self).first)
        #expect(!migration.isTrue(.running) && migration.isTrue(course == "fails" ? .failed : .succeeded))
        let definition = try #require(simulation.world.get(Definition.self, key))
        #expect(!definition.isTrue(.storageMigrating))
        #expect(definition.status.storedVersions == (course == "succeeds" ? ["v2"] : ["v1", "v2"]))
    }

    @Test func unknownResourceFailsAfterAMinute() {
        var simulation = Simulation([StorageMigrationController(resources: .builtIn)])
        simulation.create(self.migration)
        simulation.settle()
        #expect(simulation.world.list(Migration.self).flatMap(\.status.conditions).isEmpty)
        simulation.advance(by: .seconds(61))
        simulation.settle()
        let messages = simulation.world.list(Migration.self).flatMap(\.status.conditions).map(\.message)
        #expect(messages == ["resource does not exist in discovery"])
    }
}
