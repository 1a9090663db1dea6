import Documents
import KubernetesAPI
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// Which devices a container gets.
struct DeviceLedgerTests {
    private static let name = "example.com/widget"
    private let holder = DeviceLedger.Holder(uid: "p", container: "c")
    private let pod = CoreV1.Pod { $0.metadata.uid = "p" }

    /// Devices on NUMA nodes; nil for one that is on none.
    private func ledger(_ nodes: [String: Int64?]) -> DeviceLedger {
        var ledger = DeviceLedger()
        ledger.connect(Self.name, DevicePluginAPI.DevicePluginOptions())
        ledger.report(
            nodes.sorted { $0.key < $1.key }.map { TestDevicePlugin.device($0.key, node: $0.value) },
            of: Self.name
        )
        return ledger
    }

    @Test func nearDevicesComeFirst() throws {
        let ledger = self.ledger(["a": 0, "b": 1, "c": nil, "d": 1])
        let made = try ledger.offer(Self.name, 3, to: self.holder, of: self.pod, from: NUMAMask([1]))
        let offer = try #require(made)
        #expect(offer.groups == [["b", "d"], ["c"], ["a"]])
        #expect(DeviceLedger.choose(offer) == ["b", "d", "c"])
        // A plugin's wish counts within what is near.
        var one = offer
        one.needed = 1
        #expect(DeviceLedger.choose(one, preferred: ["a", "d"]) == ["d"])
    }

    @Test func whatInitContainersHadIsUsedAgain() throws {
        var ledger = self.ledger(["a": nil, "b": nil])
        var pod = self.pod
        pod.spec.initContainers = [CoreV1.Container { $0.name = "i" }]
        ledger.assignments[DeviceLedger.Holder(uid: "p", container: "i")] = [
            Self.name: DeviceLedger.Assignment(devices: ["b"])
        ]
        let made = try ledger.offer(Self.name, 1, to: self.holder, of: pod, from: nil)
        let offer = try #require(made)
        #expect(DeviceLedger.choose(offer) == ["b"])
        ledger.assignments[self.holder] = [Self.name: DeviceLedger.Assignment(devices: ["b"])]
        // But not twice.
        let second = DeviceLedger.Holder(uid: "p", container: "d")
        let other = try ledger.offer(Self.name, 1, to: second, of: pod, from: nil)
        let next = try #require(other)
        #expect(DeviceLedger.choose(next) == ["a"])
    }

    @Test func hintsSayWhereEnoughIsFree() throws {
        var ledger = self.ledger(["a": 0, "b": 1, "c": 1])
        func hints(_ count: Int) -> [TopologyHint]? {
            ledger.hints(Self.name, count, holder: self.holder, pod: self.pod, nodes: [0, 1])
        }
        let both = NUMAMask([0, 1])
        #expect(
            hints(2) == [
                TopologyHint(nodes: NUMAMask([1]), isPreferred: true), TopologyHint(nodes: both, isPreferred: false),
            ]
        )
        ledger.assignments[DeviceLedger.Holder(uid: "other", container: "c")] = [
            Self.name: DeviceLedger.Assignment(devices: ["b"])
        ]
        #expect(hints(2) == [TopologyHint(nodes: both, isPreferred: false)])
        #expect(hints(3) == [])
        #expect(self.ledger(["a": nil]).hints(Self.name, 1, holder: self.holder, pod: self.pod, nodes: [0]) == nil)
    }

    @Test func theCheckpointHasKubernetesForm() throws {
        var ledger = self.ledger(["a": 1, "b": nil])
        let response = DevicePluginAPI.ContainerAllocateResponse { $0.envs = ["A": "b"] }
        ledger.assignments[self.holder] = [
            Self.name: DeviceLedger.Assignment(devices: ["a", "b"], response: response)
        ]
        let json = DeviceCheckpoint(ledger).json(ledger)
        let text = String(decoding: json.encoded, as: UTF8.self)
        #expect(
            text.hasPrefix(
                #"{"Data":{"PodDeviceEntries":[{"PodUID":"p","ContainerName":"c","ResourceName":"example.com/widget","#
                    + #""DeviceIDs":{"-1":["b"],"1":["a"]},"AllocResp":""#
            )
        )
        #expect(text.hasSuffix(#""RegisteredDevices":{"example.com/widget":["a","b"]}}}"#))
        #expect(DeviceCheckpoint(json: json) == DeviceCheckpoint(ledger))
        for nonsense in ["{}", "[]", #"{"Data":{"PodDeviceEntries":[{"PodUID":1}],"RegisteredDevices":[]}}"#] {
            let read = DeviceCheckpoint(json: try JSONParser.parse(Array(nonsense.utf8)))
            #expect(read.assignments.isEmpty && read.resources.isEmpty)
        }
    }
}
