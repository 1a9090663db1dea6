import Documents
import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// Which devices a container gets.
struct DeviceTableTests {
    private static let name = "example.com/widget"
    private let holder = DeviceTable.Holder(uid: "p", container: "c")
    private let pod = CoreV1.Pod { $0.metadata.uid = "p" }

    /// Devices on NUMA nodes; nil for one that is on none.
    private func table(_ nodes: [String: Int64?]) -> DeviceTable {
        var table = DeviceTable()
        table.connect(Self.name, DevicePluginAPI.DevicePluginOptions())
        table.report(
            nodes.sorted { $0.key < $1.key }.map { TestDevicePlugin.device($0.key, node: $0.value) },
            of: Self.name
        )
        return table
    }

    @Test func nearDevicesComeFirst() throws {
        let table = self.table(["a": 0, "b": 1, "c": nil, "d": 1])
        let made = try table.offer(Self.name, 3, to: self.holder, of: self.pod, from: NUMAMask([1]))
        let offer = try #require(made)
        #expect(offer.groups == [["b", "d"], ["c"], ["a"]])
        #expect(DeviceTable.choose(offer) == ["b", "d", "c"])
        // A plugin's wish counts within what is near.
        var one = offer
        one.needed = 1
        #expect(DeviceTable.choose(one, preferred: ["a", "d"]) == ["d"])
    }

    @Test func whatInitContainersHadIsUsedAgain() throws {
        var table = self.table(["a": nil, "b": nil])
        var pod = self.pod
        pod.spec.initContainers = [CoreV1.Container { $0.name = "i" }]
        table.assignments[DeviceTable.Holder(uid: "p", container: "i")] = [
            Self.name: DeviceTable.Assignment(devices: ["b"])
        ]
        let made = try table.offer(Self.name, 1, to: self.holder, of: pod, from: nil)
        let offer = try #require(made)
        #expect(DeviceTable.choose(offer) == ["b"])
        table.assignments[self.holder] = [Self.name: DeviceTable.Assignment(devices: ["b"])]
        // But not twice.
        let second = DeviceTable.Holder(uid: "p", container: "d")
        let other = try table.offer(Self.name, 1, to: second, of: pod, from: nil)
        let next = try #require(other)
        #expect(DeviceTable.choose(next) == ["a"])
    }

    @Test func hintsSayWhereEnoughIsFree() throws {
        var table = self.table(["a": 0, "b": 1, "c": 1])
        func hints(_ count: Int) -> [TopologyHint]? {
            table.hints(Self.name, count, holder: self.holder, pod: self.pod, nodes: [0, 1])
        }
        let both = NUMAMask([0, 1])
        #expect(
            hints(2) == [
                TopologyHint(nodes: NUMAMask([1]), isPreferred: true), TopologyHint(nodes: both, isPreferred: false),
            ]
        )
        table.assignments[DeviceTable.Holder(uid: "other", container: "c")] = [
            Self.name: DeviceTable.Assignment(devices: ["b"])
        ]
        #expect(hints(2) == [TopologyHint(nodes: both, isPreferred: false)])
        #expect(hints(3) == [])
        #expect(self.table(["a": nil]).hints(Self.name, 1, holder: self.holder, pod: self.pod, nodes: [0]) == nil)
    }

    @Test func theCheckpointHasKubernetesForm() throws {
        var table = self.table(["a": 1, "b": nil])
        let response = DevicePluginAPI.ContainerAllocateResponse { $0.envs = ["A": "b"] }
        table.assignments[self.holder] = [
            Self.name: DeviceTable.Assignment(devices: ["a", "b"], response: response)
        ]
        let json = DeviceCheckpoint(table).json(table)
        let text = String(decoding: json.encoded, as: UTF8.self)
        #expect(
            text.hasPrefix(
                #"{"Data":{"PodDeviceEntries":[{"PodUID":"p","ContainerName":"c","ResourceName":"example.com/widget","#
                    + #""DeviceIDs":{"-1":["b"],"1":["a"]},"AllocResp":""#
            )
        )
        #expect(text.hasSuffix(#""RegisteredDevices":{"example.com/widget":["a","b"]}}}"#))
        #expect(DeviceCheckpoint(json: json) == DeviceCheckpoint(table))
        for nonsense in ["{}", "[]", #"{"Data":{"PodDeviceEntries":[{"PodUID":1}],"RegisteredDevices":[]}}"#] {
            let read = DeviceCheckpoint(json: try JSONParser.parse(Array(nonsense.utf8)))
            #expect(read.assignments.isEmpty && read.resources.isEmpty)
        }
    }
}
