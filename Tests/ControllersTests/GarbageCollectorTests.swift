import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import Testing
import Wire

@testable import KubernetesClient

struct GarbageCollectorTests {
    private func map(_ name: String, owners: [CoreV1.ConfigMap] = []) -> CoreV1.ConfigMap {
        CoreV1.ConfigMap {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.metadata.ownerReferences = owners.map { owner in
                MetaV1.OwnerReference {
                    $0.apiVersion = "v1"
                    $0.kind = "ConfigMap"
                    $0.name = owner.metadata.name
                    $0.uid = owner.metadata.uid
                    $0.blockOwnerDeletion = true
                }
            }
        }
    }

    private func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

    private func make(_ simulation: inout Simulation, _ name: String, owners: [String] = []) throws {
        let found = try owners.map { try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key($0))) }
        simulation.create(self.map(name, owners: found))
    }

    private func names(_ simulation: Simulation) -> [String] {
        simulation.world.list(CoreV1.ConfigMap.self).map(\.metadata.name)
    }

    @Test func dependentsFollowTheirOwner() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        try self.make(&simulation, "c", owners: ["b"])
        try self.make(&simulation, "other")
        simulation.settle()
        #expect(self.names(simulation) == ["a", "b", "c", "other"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"))
        simulation.settle()
        #expect(self.names(simulation) == ["other"])
    }

    @Test func onlyTheVersionThatLostItsOwnerIsDeleted() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"))
        let seen = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("b"))).metadata.resourceVersion
        var actions: [Write.Action] = []
        while simulation.step(inspect: { result, _ in actions += result.writes.map(\.action) }) {}
        var versions: [String?] = []
        for case .delete(_, _, let options) in actions { versions.append(options.resourceVersion) }
        #expect(versions == [seen])
    }

    @Test func oneOwnerIsEnough() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b")
        try self.make(&simulation, "c", owners: ["a", "b"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"))
        simulation.settle()
        #expect(self.names(simulation) == ["b", "c"])
        let kept = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("c")))
        #expect(kept.metadata.ownerReferences.map(\.name) == ["b"])
    }

    /// An owner that waits for its dependents' end is let go by one that has another owner.
    @Test func sharedDependentStaysWithTheOtherOwner() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b")
        try self.make(&simulation, "c", owners: ["a", "b"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: "foregroundDeletion")
        simulation.settle()
        #expect(self.names(simulation) == ["b", "c"])
        let kept = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("c")))
        #expect(kept.metadata.ownerReferences.map(\.name) == ["b"])
    }

    /// The event is all that tells why the child went.
    @Test func ownerInAnotherNamespaceIsToldOf() throws {
        var simulation = Simulation([GarbageCollector()])
        for name in ["default", "y"] { simulation.create(CoreV1.Namespace { $0.metadata.name = name }) }
        try self.make(&simulation, "parent")
        let parent = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("parent")))
        var child = self.map("child", owners: [parent])
        child.metadata.namespace = "y"
        simulation.create(child)
        simulation.settle()
        #expect(self.names(simulation) == ["parent"])
        let owner = "[v1/ConfigMap, namespace: y, name: parent, uid: \(parent.metadata.uid)]"
        #expect(
            simulation.events == ["OwnerRefInvalidNamespace: ownerRef \(owner) does not exist in namespace \"y\""]
        )
    }

    @Test func foregroundDeletionTakesTheOwnerLast() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        simulation.change(CoreV1.ConfigMap.self, self.key("b")) { $0.metadata.finalizers = ["test/slow"] }
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: "foregroundDeletion")
        simulation.settle()
        #expect(self.names(simulation) == ["a", "b"])
        #expect(simulation.world.get(CoreV1.ConfigMap.self, self.key("b"))?.metadata.deletionTimestamp != nil)
        simulation.change(CoreV1.ConfigMap.self, self.key("b")) { $0.metadata.finalizers = [] }
        simulation.delete(CoreV1.ConfigMap.resource, self.key("b"))
        simulation.settle()
        #expect(self.names(simulation).isEmpty)
    }

    @Test func foregroundDeletionAlsoTakesWhatItDoesNotWaitFor() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        for name in ["slow", "free"] { try self.make(&simulation, name, owners: ["a"]) }
        simulation.change(CoreV1.ConfigMap.self, self.key("slow")) { $0.metadata.finalizers = ["test/slow"] }
        simulation.change(CoreV1.ConfigMap.self, self.key("free")) {
            $0.metadata.ownerReferences[0].blockOwnerDeletion = false
        }
        simulation.settle()
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: "foregroundDeletion")
        simulation.settle()
        #expect(self.names(simulation) == ["a", "slow"])
    }

    @Test func aDependentThatWasPassedOverGoesOnceAllKindsAreListed() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        for name in ["slow", "free"] { try self.make(&simulation, name, owners: ["a"]) }
        simulation.change(CoreV1.ConfigMap.self, self.key("slow")) { $0.metadata.finalizers = ["test/slow"] }
        simulation.change(CoreV1.ConfigMap.self, self.key("free")) {
            $0.metadata.ownerReferences[0].blockOwnerDeletion = false
        }
        simulation.world.unlisted = [CoreV1.Secret.resource]
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: "foregroundDeletion")
        simulation.settle()
        #expect(self.names(simulation) == ["a", "free", "slow"])
        simulation.world.unlisted = []
        simulation.advance(by: .seconds(30))
        simulation.settle()
        #expect(self.names(simulation) == ["a", "slow"])
    }

    @Test func aDependentThatAsksForForegroundDeletionWaitsForItsOwn() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        try self.make(&simulation, "c", owners: ["b"])
        simulation.change(CoreV1.ConfigMap.self, self.key("b")) { $0.metadata.finalizers = ["foregroundDeletion"] }
        simulation.change(CoreV1.ConfigMap.self, self.key("c")) { $0.metadata.finalizers = ["test/slow"] }
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"))
        var actions: [Write.Action] = []
        while simulation.step(inspect: { result, _ in actions += result.writes.map(\.action) }) {}
        var propagations: [MetaV1.DeletionPropagation?] = []
        for case .delete(_, self.key("b"), let options) in actions { propagations.append(options.propagation) }
        #expect(propagations == [.foreground])
    }

    @Test func orphansOutliveTheirOwner() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: "orphan")
        simulation.settle()
        #expect(self.names(simulation) == ["b"])
        #expect(simulation.world.get(CoreV1.ConfigMap.self, self.key("b"))?.metadata.ownerReferences.isEmpty == true)
    }

    /// Two that own each other, and one that owns itself: whatever their deletion waits for, it ends.
    @Test(arguments: [nil, "foregroundDeletion", "orphan"]) func circlesOfOwnersGo(_ finalizer: String?) throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        try self.make(&simulation, "b", owners: ["a"])
        try self.make(&simulation, "c", owners: ["b"])
        for (name, owner) in [("a", "c"), ("self", "self")] {
            if name == "self" { try self.make(&simulation, name) }
            let found = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key(owner)))
            let references = self.map(name, owners: [found]).metadata.ownerReferences
            simulation.change(CoreV1.ConfigMap.self, self.key(name)) { $0.metadata.ownerReferences = references }
        }
        simulation.settle()
        #expect(self.names(simulation) == ["a", "b", "c", "self"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("self"), finalizer: finalizer)
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"), finalizer: finalizer)
        simulation.settle()
        #expect(self.names(simulation) == (finalizer == "orphan" ? ["b", "c"] : []))
    }

    @Test func tenThousandOwnersAreLookedFor() throws {
        var simulation = Simulation([GarbageCollector()])
        try self.make(&simulation, "a")
        let real = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("a")))
        let gone = (0..<9_999).map { number in
            CoreV1.ConfigMap {
                $0.metadata.name = "gone-\(number)"
                $0.metadata.uid = "gone-\(number)"
            }
        }
        simulation.create(self.map("b", owners: gone + [real]))
        simulation.settle()
        let kept = try #require(simulation.world.get(CoreV1.ConfigMap.self, self.key("b")))
        #expect(kept.metadata.ownerReferences.map(\.name) == ["a"])
        simulation.delete(CoreV1.ConfigMap.resource, self.key("a"))
        simulation.settle()
        #expect(self.names(simulation).isEmpty)
    }

    @Test func ownerOfAnUnknownKindIsLeftAlone() throws {
        var simulation = Simulation([GarbageCollector()])
        var object = self.map("a")
        object.metadata.ownerReferences = [
            MetaV1.OwnerReference {
                $0.apiVersion = "example.com/v1"
                $0.kind = "Thing"
                $0.name = "x"
                $0.uid = "u"
            }
        ]
        simulation.create(object)
        simulation.settle()
        #expect(self.names(simulation) == ["a"])
    }
}
