import APIRules
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Scheduler

/// The allocation of devices to ResourceClaims, on the nodes n1 and n2 (in rack 2).
final class DynamicResourcesTests {
    private typealias Claim = ResourceV1.ResourceClaim

    private var machine: SchedulerMachine
    private var now = Instant(nanosecondsSinceEpoch: 0)
    private var version = 0

    init() throws {
        self.machine = SchedulerMachine(SchedulerSettings(), seed: 1)
        for number in 1...2 {
            let node: CoreV1.Node = try Self.parse(
                "{metadata: {name: n\(number), labels: {rack: '\(number)'}}, status: {allocatable: {pods: '9'}}}"
            )
            self.machine.nodeChanged(from: nil, to: node, now: self.now)
        }
        var gpu: ResourceV1.DeviceClassSpec = try Self.parse(
            "{selectors: [{cel: {expression: device.driver == 'd.io'}}], config: [{opaque: {driver: d.io}}]}"
        )
        gpu.extendedResourceName = "d.io/gpu"
        self.machine.deviceClassChanged(
            "gpu",
            to: .init {
                $0.metadata.name = "gpu"
                $0.spec = gpu
            }
        )
    }

    private static func parse<Object: TypedMessage>(_ yaml: String) throws -> Object {
        var object = try Object(json: YAMLReader.value(Array(yaml.utf8)).encoded)
        Defaults.apply(to: &object)
        return object
    }

    /// A slice with the devices d0, d1, … on these NUMA nodes.
    private func publish(
        _ numa: [Int],
        as name: String = "s",
        at place: String = "nodeName: n2",
        pool: String = "{name: p, resourceSliceCount: 1}",
        driver: String = "d.io",
        each fields: String = ""
    ) throws {
        let devices = numa.enumerated().map { "{name: d\($0), attributes: {numa: {int: \($1)}}, \(fields)}" }
        let spec = "{driver: \(driver), pool: \(pool), \(place), devices: [\(devices.joined(separator: ", "))]}"
        let slice: ResourceV1.ResourceSlice = try Self.parse("{metadata: {name: \(name)}, spec: \(spec)}")
        self.machine.devicesChanged { $0.devices.inventory.replace(nil, by: slice) }
    }

    private func set(_ claim: Claim) {
        var claim = claim
        self.version += 1
        claim.metadata.resourceVersion = "\(self.version)"
        self.machine.claimChanged(ObjectKey(claim.metadata), to: claim, now: self.now)
    }

    /// Makes a claim, and a pod of the same name that uses it.
    /// - Parameter requests: the fields of r0, r1, … beside name and class.
    @discardableResult
    private func ask(_ name: String, _ requests: [String] = [""], more: String = "") throws -> Claim {
        let list = requests.enumerated().map { "{name: r\($0), exactly: {deviceClassName: gpu, \($1)}}" }
            .joined(separator: ", ")
        let claim: Claim = try Self.parse(
            "{metadata: {namespace: ns, name: \(name), uid: u}, spec: {devices: {requests: [\(list)], \(more)}}}"
        )
        self.set(claim)
        try self.addPod(name, claim: "resourceClaimName: \(name)")
        return claim
    }

    private func addPod(_ name: String, claim: String, more: String = "") throws {
        try self.addPod(name, spec: "{containers: [{name: c}], resourceClaims: [{name: c, \(claim)}], \(more)}")
    }

    private func addPod(_ name: String, spec: String, isGone: Bool = false) throws {
        let pod: CoreV1.Pod = try Self.parse("{metadata: {namespace: ns, name: \(name), uid: \(name)}, spec: \(spec)}")
        self.machine.podChanged(from: nil, to: ScheduledPod(pod), isGone: isGone, now: self.now)
    }

    /// The next step, once back-offs are over.
    private func step() -> SchedulerMachine.Step {
        self.now = self.now + .seconds(11)
        return self.machine.step(now: self.now)
    }

    private static func text(_ step: SchedulerMachine.Step) -> String {
        switch step {
        case .reserveClaims(_, let node, let reservations):
            let results = reservations.flatMap(\.allocation.devices.results)
            return "\(node): " + results.map { "\($0.request)=\($0.pool)/\($0.device)" }.joined(separator: " ")
        case .report(_, let message, _), .reportError(_, let message):
            return String(message.split(separator: " preemption: ")[0]).replacing(
                "0/2 nodes are available: ",
                with: ""
            )
        case .bind(let pod, let node): return "bind \(pod.key.name) to \(node)"
        case .releaseClaim(let release): return "\(release.action) \(release.claim.metadata.name)"
        default: return "nothing"
        }
    }

    private func next() -> String { Self.text(self.step()) }

    /// Answers a step as the API server would; no watch tells of it.
    @discardableResult
    private func finish(_ step: SchedulerMachine.Step, error: String? = nil) -> [Claim] {
        guard case .reserveClaims(let pod, let node, let reservations) = step else { return [] }
        self.version += 1
        let written = (error == nil ? reservations : []).map { reservation in
            var claim = reservation.claim
            claim.metadata.resourceVersion = "\(self.version)"
            if reservation.mappings != nil { claim.metadata.name = "made" }
            claim.status.allocation = reservation.allocation
            if !claim.isReserved(for: pod.pod) { claim.status.reservedFor.append(ResourceClaims.consumer(pod.pod)) }
            return claim
        }
        self.machine.didReserveClaims(reservations, for: pod, on: node, written: written, error: error, now: self.now)
        return written
    }

    private static let shortage = "2 cannot allocate all claims."
    private static let error = "running \"DynamicResources\" filter plugin: "

    @Test func aDeviceIsGivenOnceUntilItIsFreeAgain() throws {
        try self.publish([0, 0], as: "other", at: "nodeName: n1", driver: "e.io")
        var stale = try self.ask("a", more: "config: [{opaque: {driver: d.io}}]")
        #expect(self.next() == Self.shortage)
        try self.publish([0])
        let step = self.step()
        #expect(Self.text(step) == "n2: r0=p/d0")
        try self.ask("b")
        #expect(self.next() == Self.shortage, "the allocation is not yet written")
        var claim = try #require(self.finish(step).first)
        #expect(self.next() == "bind a to n2")
        #expect(claim.status.allocation?.devices.config.map(\.source) == ["FromClass", "FromClaim"])
        #expect(claim.status.allocation?.nodeSelector?.nodeSelectorTerms.first?.matchFields.first?.values == ["n2"])

        stale.metadata.resourceVersion = "1"
        self.machine.claimChanged(ObjectKey(stale.metadata), to: stale, now: self.now)
        #expect(self.next() == "nothing", "the watch is behind the write")
        claim.status = ResourceV1.ResourceClaimStatus()
        self.set(claim)
        #expect(self.next() == "n2: r0=p/d0")
    }

    @Test func aConfigurationListsItsRequestsUnlessItIsForAll() throws {
        try self.publish([0, 0])
        let configs = ["r0", "r0, r1"].map { "{requests: [\($0)], opaque: {driver: d.io}}" }.joined(separator: ", ")
        try self.ask("a", ["", ""], more: "config: [\(configs)]")
        let claim = try #require(self.finish(self.step()).first)
        #expect(claim.status.allocation?.devices.config.map(\.requests) == [[], ["r0"], []])
    }

    @Test func aFailedWriteGivesTheDevicesBack() throws {
        try self.publish([0])
        try self.ask("a")
        self.finish(self.step(), error: "refused")
        #expect(self.next() == "running PreBind plugin \"DynamicResources\": refused")
        #expect(self.next() == "n2: r0=p/d0")
    }

    @Test func podsThatShareAClaimFollowItsAllocation() throws {
        try self.publish([0], at: "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [\(Self.rack)]}]}")
        try self.ask("a")
        let step = self.step()
        try self.addPod("b", claim: "resourceClaimName: a")
        #expect(self.next() == "resource claim ns/a is in the process of being allocated.")
        let claim = try #require(self.finish(step).first)
        #expect(claim.status.allocation?.nodeSelector?.nodeSelectorTerms.first?.matchExpressions.first?.key == "rack")
        #expect([self.next(), self.next()] == ["bind a to n2", "n2: r0=p/d0"])
    }

    private static let rack = "{key: rack, operator: In, values: ['2']}"

    @Test func anUnusedClaimOnTheWrongNodeIsDeallocated() throws {
        try self.publish([0])
        try self.ask("a")
        var claim = try #require(self.finish(self.step()).first)
        #expect(self.next() == "bind a to n2")
        try self.addPod("b", claim: "resourceClaimName: a", more: "nodeSelector: {rack: '1'}")
        #expect(self.next().hasSuffix("1 resourceclaim not available on the node."))
        claim.status.reservedFor = []
        self.set(claim)
        #expect(self.next() == "deallocate a")
        #expect(self.next().hasSuffix("deallocation of ResourceClaim completed,"))
    }

    private static func numa(_ test: String) -> String {
        "selectors: [{cel: {expression: \"device.attributes['d.io'].\(test)\"}}]"
    }

    @Test(arguments: [
        (["count: 2"], "constraints: [{matchAttribute: d.io/numa}]", "n2: r0=p/d1 r0=p/d3"),
        (["", Self.numa("numa == 0")], "", "n2: r0=p/d1 r1=p/d0"),
        (
            ["", "", ""], "constraints: [{requests: [r0, r2], matchAttribute: d.io/numa}]",
            "n2: r0=p/d1 r1=p/d0 r2=p/d3"
        ),
        (["", "allocationMode: All, \(Self.numa("numa < 2"))"], "", "n2: r0=p/d2 r1=p/d0 r1=p/d1 r1=p/d3"),
        (["count: 3"], "constraints: [{matchAttribute: d.io/numa}]", Self.shortage),
        ([""], "constraints: [{matchAttribute: e.io/numa}]", Self.shortage),
        (["count: 5"], "", Self.shortage),
        (
            ["", "count: 32"], "",
            "\(Self.error)claim ns/a, request r1: adding 32 devices exceeds the claim limit of 32, "
                + "with 1 already accounted for"
        ),
        (["", "count: 2"], "constraints: [{distinctAttribute: d.io/numa}]", "n2: r0=p/d0 r1=p/d1 r1=p/d2"),
        (["count: 4"], "constraints: [{distinctAttribute: d.io/numa}]", Self.shortage),
        (
            [Self.numa("other")], "",
            "\(Self.error)claim ns/a: selector #0 on device d.io/p/d0: CEL runtime error: no such key: other. consider "
        ),
    ])
    func requestsAreMetTogether(requests: [String], more: String, expected: String) throws {
        try self.publish([0, 1, 2, 1])
        try self.ask("a", requests, more: more)
        let text = self.next()
        #expect(text.hasPrefix(expected), "\(text)")
    }

    @Test func onlyThePoolsNewestGenerationCountsAndAllNeedsAllOfIt() throws {
        try self.publish([0, 0], as: "old")
        try self.publish([0], as: "new", pool: "{name: p, generation: 1, resourceSliceCount: 2}")
        try self.ask("a", ["count: 2"])
        #expect(self.next() == Self.shortage)
        try self.ask("b", ["allocationMode: All"])
        #expect(self.next().contains("asks for all devices, but resource pool d.io/p is currently being updated"))
        try self.publish([0], as: "twin", pool: "{name: p, generation: 1, resourceSliceCount: 2}")
        #expect(self.next().contains("1 invalid resource pools were encountered"))
    }

    @Test func selectorsPayWithTheStepsOfTheSearch() throws {
        try self.publish(Array(repeating: 0, count: 64))
        let text = String(repeating: "a", count: 4000)
        try self.ask("a", [#"selectors: [{cel: {expression: "('\#(text)' + device.driver).contains('b\#(text)')"}}]"#])
        #expect(self.next() == Self.error + "node n2: timed out trying to allocate devices")
    }

    @Test func aHopelessSearchEnds() throws {
        try self.publish(Array(repeating: 0, count: 31) + Array(repeating: 1, count: 31))
        try self.ask("a", ["count: 32"], more: "constraints: [{matchAttribute: d.io/numa}]")
        #expect(self.next() == Self.shortage)
        try self.ask("b", ["count: 16", "count: 16"], more: "constraints: [{matchAttribute: d.io/numa}]")
        #expect(self.next() == Self.error + "node n2: timed out trying to allocate devices")
    }

    @Test func aTaintRuleKeepsRequestsWithoutItsTolerationAway() throws {
        try self.publish([0, 0, 0])
        let rule: ResourceV1.DeviceTaintRule = try Self.parse(
            "{spec: {deviceSelector: {device: d0}, taint: {key: k, effect: NoSchedule}}}"
        )
        self.machine.devicesChanged { $0.devices.inventory.taintRules["r"] = rule }
        try self.ask("a", ["", "tolerations: [{key: k, operator: Exists}]"])
        #expect(self.next() == "n2: r0=p/d1 r1=p/d0")
    }

    @Test func sharesAreRoundedUpAndGivenBack() throws {
        let policy = "{default: '1', validRange: {min: '1', step: '2'}}"
        try self.publish(
            [0],
            each: "allowMultipleAllocations: true, capacity: {m: {value: '8', requestPolicy: \(policy)}}"
        )
        try self.ask("a", ["capacity: {requests: {m: '4'}}", ""])
        var claim = try #require(self.finish(self.step()).first)
        let results = claim.status.allocation?.devices.results ?? []
        #expect(results.map { $0.consumedCapacity["m"]?.string } == ["5", "1"])
        #expect(Set(results.compactMap(\.shareID)).count == 2)
        try self.ask("b", ["", "", ""])
        #expect([self.next(), self.next()] == ["bind a to n2", Self.shortage])
        claim.status = ResourceV1.ResourceClaimStatus()
        self.set(claim)
        #expect(self.next() == "n2: r0=p/d0 r1=p/d0 r2=p/d0")
    }

    @Test func aRoundedShareIsWrittenLikeItsStep() throws {
        let capacity = "{value: 8k, requestPolicy: {default: 1k, validRange: {min: 1k, step: 1k}}}"
        try self.publish([0], each: "allowMultipleAllocations: true, capacity: {m: \(capacity)}")
        try self.ask("a", ["capacity: {requests: {m: '2500'}}"])
        let claim = try #require(self.finish(self.step()).first)
        #expect(claim.status.allocation?.devices.results.first?.consumedCapacity["m"]?.string == "3k")
    }

    /// Makes the pod `a` wait for a device, and returns its claim.
    private func waitForDevice() throws -> Claim {
        try self.publish([0], each: "bindingConditions: [Up], bindingFailureConditions: [Down]")
        try self.ask("a")
        let claim = try #require(self.finish(self.step()).first)
        #expect(self.next() == "nothing")
        return claim
    }

    private func report(_ type: String, in claim: inout Claim) throws {
        let condition = "{type: \(type), status: 'True', reason: R, message: m}"
        claim.status.devices = [try Self.parse("{driver: d.io, pool: p, device: d0, conditions: [\(condition)]}")]
        self.set(claim)
    }

    @Test func aPodIsBoundOnceItsDevicesAreReady() throws {
        var claim = try self.waitForDevice()
        try self.report("Other", in: &claim)
        #expect(self.next() == "nothing")
        try self.report("Up", in: &claim)
        #expect(self.next() == "bind a to n2")
    }

    @Test func aDeviceThatIsNotReadyInTimeIsDeallocated() throws {
        _ = try self.waitForDevice()
        self.now = self.now + .seconds(600)
        #expect(self.next() == "running PreBind plugin \"DynamicResources\": device binding timeout: claim=a")
        #expect(self.next() == "deallocate a")
    }

    @Test func theLastPodOfAFailedDeviceDeallocatesIt() throws {
        _ = try self.waitForDevice()
        try self.addPod("b", claim: "resourceClaimName: a")
        var claim = try #require(self.finish(self.step()).first)
        try self.report("Down", in: &claim)
        for _ in 1...2 { #expect(self.next().hasSuffix(#"device binding failed: claim=a, reason=R, message="m""#)) }
        #expect(self.next() == #"unreserve(podUID: "a") a"#)
        claim.status.reservedFor.removeFirst()
        self.set(claim)
        #expect([self.next(), self.next()].last == "deallocate a")
    }

    private static let extended = "{containers: [{name: c, resources: {requests: {d.io/gpu: '1'}}}]}"

    @Test func aClaimForExtendedResourcesHoldsItsDevicesBeforeTheWatchTellsOfIt() throws {
        try self.publish([0])
        try self.addPod("a", spec: Self.extended)
        self.finish(self.step())
        try self.addPod("b", spec: Self.extended)
        #expect([self.next(), self.next()] == ["bind a to n2", Self.shortage])
        try self.addPod("a", spec: Self.extended, isGone: true)
        #expect(self.next() == "n2: container-0-request-0=p/d0")
    }

    @Test func theClaimOfAFailedAttemptIsDeletedBeforeTheNext() throws {
        try self.publish([0])
        try self.addPod("a", spec: Self.extended)
        let claim = try #require(self.finish(self.step()).first)
        if case .bind(let pod, _) = self.step() { self.machine.bindingFailed(of: pod, message: "no", now: self.now) }
        #expect([self.next(), self.next()] == ["no", "delete made"])
        #expect(self.next() == "2 cannot schedule extended resource claim. deletion of ResourceClaim completed,")
        self.machine.claimChanged(ObjectKey(claim.metadata), to: nil, now: self.now)
        #expect(self.next() == "n2: container-0-request-0=p/d0")
    }

    @Test func allDevicesIncludeThoseThatOthersHaveUsedUp() throws {
        try self.publish([0, 1], each: "allowMultipleAllocations: true, capacity: {m: {value: '8'}}")
        try self.ask("a")
        _ = self.finish(self.step())
        try self.ask("b", ["allocationMode: All"])
        #expect([self.next(), self.next()] == ["bind a to n2", Self.shortage])
    }

    @Test func aNegativeShareMakesNoRoom() throws {
        try self.publish([0], each: "allowMultipleAllocations: true, capacity: {m: {value: '8'}}")
        try self.ask("a", ["capacity: {requests: {m: '-8'}}", "", ""])
        #expect(self.next() == Self.shortage)
    }

    @Test func extendedResourcesAreMappedToALimitedNumberOfContainers() throws {
        try self.publish([0])
        let many = (0..<256).map { "{name: i\($0), resources: {requests: {d.io/gpu: '1'}}}" }.joined(separator: ", ")
        try self.addPod("a", spec: "{initContainers: [\(many)], containers: [{name: c}]}")
        #expect(self.next().hasPrefix("2 cannot allocate extended resources for more than 256 containers"))
    }

    @Test func aPodWaitsForItsClaim() throws {
        try self.addPod("a", claim: "resourceClaimTemplateName: t")
        #expect(self.next() == "nothing")
        try self.addPod("b", claim: "resourceClaimName: c")
        #expect(self.next() == "could not find ResourceClaim \"ns/c\".")
        self.set(try Self.parse("{metadata: {namespace: ns, name: c}, spec: {devices: {requests: [\(Self.unknown)]}}}"))
        #expect(self.next().hasPrefix("request r: device class tpu does not exist."))
    }

    private static let unknown = "{name: r, exactly: {deviceClassName: tpu}}"
}
