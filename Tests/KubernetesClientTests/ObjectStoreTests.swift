import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct ObjectStoreTests {
    private func pod(_ name: String, node: String = "", namespace: String = "default") -> Message {
        CoreV1.Pod {
            $0.metadata.name = name
            $0.metadata.namespace = namespace
            $0.spec.nodeName = node
        }.underlying
    }

    @Test func indexesFollowChanges() {
        var store = ObjectStore(indexes: [.nodeName])
        _ = store.upsert(self.pod("a"))
        _ = store.upsert(self.pod("b", node: "n1"))
        #expect(store.keys(by: "nodeName", "").map(\.name) == ["a"])
        let change = store.upsert(self.pod("a", node: "n1"))
        #expect(change?.old == self.pod("a"))
        #expect(store.keys(by: "nodeName", "").isEmpty)
        #expect(store.keys(by: "nodeName", "n1").map(\.name) == ["a", "b"])
        let key = ObjectKey(namespace: "default", name: "a")
        let removed = store.remove(key)
        #expect(removed == ObjectChange(old: self.pod("a", node: "n1"), new: nil))
        #expect(store.keys(by: "nodeName", "n1").map(\.name) == ["b"])
        let again = store.remove(key)
        #expect(again == nil)
    }

    /// The names of Roles and of their subjects may be any text.
    @Test func equivalentNamesAndIndexValuesStayApart() {
        let twins = ["Kate", "\u{212A}ate"]
        var store = ObjectStore(indexes: [.nodeName])
        for name in twins { _ = store.upsert(self.pod(name, node: name)) }
        #expect(store.count == 2)
        for name in twins {
            #expect(store.keys(by: "nodeName", name).map { Array($0.name.utf8) } == [Array(name.utf8)])
        }
    }

    @Test func aLargeStoreKeepsWhatSiblingsHaveInCommonOnce() {
        func replica(_ number: Int, node: String) -> Message {
            var pod = CoreV1.Pod(underlying: self.pod("replica-\(number)", node: node, namespace: "web"))
            pod.metadata.ownerReferences = [MetaV1.OwnerReference { $0.uid = "owner-\(number % 2)" }]
            // Swift takes these two arguments for equal.
            pod.spec.containers = [CoreV1.Container { $0.args = [number % 2 == 0 ? "K" : "\u{212A}"] }]
            return pod.underlying
        }
        var store = ObjectStore(indexes: [.owner])
        for number in 0..<2_048 { _ = store.upsert(self.pod("other-\(number)")) }
        for node in ["", "n1"] {
            for number in 0..<10 { _ = store.upsert(replica(number, node: node)) }
            let stored = store.objects(by: "namespace", "web")
            #expect(stored.map { $0.protobuf() } == (0..<10).map { replica($0, node: node).protobuf() })
            let containers = stored.map { CoreV1.Pod(underlying: $0).spec.containers[0].underlying.setFields }
            let addresses = containers.map { fields in
                fields.withUnsafeBufferPointer { Int(bitPattern: $0.baseAddress) }
            }
            #expect(Set(addresses).count == 2)
        }
    }

    @Test func indexAddedLateFindsWhatIsThere() {
        var store = ObjectStore()
        _ = store.upsert(self.pod("a", node: "n1"))
        store.add(.nodeName)
        #expect(store.objects(by: "nodeName", "n1") == [self.pod("a", node: "n1")])
    }

    @Test func replacingTellsOnlyDifferences() {
        var store = ObjectStore()
        _ = store.replace([self.pod("a"), self.pod("b"), self.pod("c")])
        let changes = store.replace([self.pod("b"), self.pod("c", node: "n1"), self.pod("d")])
        #expect(
            changes == [
                ObjectChange(old: self.pod("a"), new: nil),
                ObjectChange(old: self.pod("c"), new: self.pod("c", node: "n1")),
                ObjectChange(old: nil, new: self.pod("d")),
            ]
        )
        #expect(store.count == 3)
    }

    @Test func namespacesAreApart() {
        var world = World()
        world.insert(CoreV1.Pod(underlying: self.pod("a", namespace: "x")))
        world.insert(CoreV1.Pod(underlying: self.pod("a", namespace: "y")))
        #expect(world.list(CoreV1.Pod.self).count == 2)
        #expect(world.list(CoreV1.Pod.self, namespace: "x").count == 1)
        #expect(world.get(CoreV1.Pod.self, ObjectKey(namespace: "y", name: "a")) != nil)
        #expect(world.get(CoreV1.Node.self, ObjectKey(name: "a")) == nil)
    }

    private func versioned(_ name: String, _ version: Int) -> Message {
        CoreV1.Pod {
            $0.metadata.name = name
            $0.metadata.resourceVersion = String(version)
        }.underlying
    }

    @Test func viewsOfThePastArePassedOver() {
        var store = ObjectStore()
        let view1 = store.upsert(self.versioned("a", 5))
        #expect(view1 != nil)
        let view2 = store.upsert(self.versioned("a", 4))
        #expect(view2 == nil)
        let view3 = store.upsert(self.versioned("a", 5))
        #expect(view3 == nil)
        let key = ObjectKey(name: "a")
        let early = store.remove(key, final: self.versioned("a", 3))
        #expect(early == nil)
        #expect(store[key] == self.versioned("a", 5))
        let stranger = store.removeDeleted(key, uid: "another")
        #expect(stranger == nil)
        let removed = store.removeDeleted(key, uid: "")
        #expect(removed != nil)
        let view4 = store.upsert(self.versioned("a", 5))
        #expect(view4 == nil)
        let late = store.remove(key, final: self.versioned("a", 6))
        #expect(late == nil)
        let view5 = store.upsert(self.versioned("a", 9))
        #expect(view5 != nil)
    }

    @Test func listDoesNotUndoWhatWasWrittenAfterIt() {
        var store = ObjectStore()
        _ = store.upsert(self.versioned("a", 5))
        _ = store.upsert(self.versioned("new", 12))
        let changes = store.replace([self.versioned("b", 7)], resourceVersion: "10")
        #expect(changes.count == 2)
        #expect(store.keys.map(\.name) == ["b", "new"])
    }

    /// A restore raises the store's revision, and leaves each object the version that it had in the backup.
    @Test func listTakesObjectsBackToARestoredBackup() {
        var store = ObjectStore()
        _ = store.upsert(self.versioned("changed", 9))
        _ = store.upsert(self.versioned("written", 1002))
        let restored = [self.versioned("changed", 5), self.versioned("written", 6)]
        let changes = store.replace(restored, resourceVersion: "1000")
        #expect(changes == [ObjectChange(old: self.versioned("changed", 9), new: restored[0])])
        #expect(store.all == [restored[0], self.versioned("written", 1002)])
    }

    @Test func aDeletionIsForgottenAtTheSecondOccasion() {
        var store = ObjectStore()
        _ = store.remove(ObjectKey(name: "a"), final: self.versioned("a", 5))
        store.forgetOldDeletions()
        let early = store.upsert(self.versioned("a", 4))
        store.forgetOldDeletions()
        let late = store.upsert(self.versioned("a", 4))
        #expect(early == nil && late != nil)
    }

    @Test func lateAnswerDoesNotBringBackWhatTheWatchSawGo() {
        var store = ObjectStore()
        let key = ObjectKey(name: "a")
        _ = store.upsert(self.versioned("a", 5))
        _ = store.upsert(self.versioned("a", 6))
        _ = store.remove(key, final: self.versioned("a", 7))
        // The answer to this process's own write of version 6.
        let late = store.upsert(self.versioned("a", 6))
        #expect(late == nil)
        #expect(store.count == 0)
        let anew = store.upsert(self.versioned("a", 8))
        #expect(anew != nil)
    }
}
