import Core
import Glibc
import KubernetesAPI
import Linux
import RPC
import Runtime
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Kubelet

/// Volumes of a CSI driver, for pods on the real runtime.
@Suite(.isolatedRoot, .serialized) struct CSITests {
    /// Runs a kubelet beside a driver that has registered.
    private static func run(
        _ body: (RuntimeFixture, KubeletFixture, TestCSIDriver, KubeletFixture.Cluster) async throws -> Void
    ) async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let root = runtime.scratch + "/kubelet"
            let registry = root + "/plugins_registry"
            // As a driver of a manifest has it: by a link.
            let link = runtime.scratch + "/link"
            try Files.makeDirectories(root)
            try Files.replaceLink(link, with: root)
            let driver = TestCSIDriver(directory: runtime.scratch + "/disks", root: link)
            for name in ["v1", "ephemeral"] { try Files.makeDirectories("\(driver.directory)/\(name)") }
            let announced = Mutex<[String]>([])
            let drivers = CSIDrivers(root: root, clock: SystemWallClock(), logger: RuntimeFixture.logger) {
                name,
                info in
                announced.withLock { $0.append("\(name) \(info.map(\.nodeId) ?? "gone")") }
            }
            let cluster = KubeletFixture.Cluster()
            cluster.state.withLock { state in
                state.drivers[TestCSIDriver.name] = StorageV1.CSIDriver {
                    $0.spec.attachRequired = false
                    $0.spec.podInfoOnMount = true
                    $0.spec.fsGroupPolicy = "File"
                    $0.spec.volumeLifecycleModes = ["Persistent", "Ephemeral"]
                }
                state.volumes["claim"] = Self.volume()
            }
            let csi = CSIMounter(
                drivers: drivers,
                cluster: cluster,
                system: LinuxSystemCalls(),
                nodeName: "node-1",
                root: root
            )
            let plugins = PluginRegistry(
                directory: registry,
                handlers: [drivers.handler],
                clock: SystemWallClock(),
                logger: RuntimeFixture.logger
            )
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await driver.run() }
                group.addTask { await plugins.run() }
                try await eventually { driver.state.withLock { $0.registered } != nil }
                #expect(driver.state.withLock { $0.registered } == "")
                #expect(announced.withLock { $0 } == ["\(TestCSIDriver.name) node-of-driver"])
                group.addTask { await csi.staging.run(clock: SystemWallClock(), logger: RuntimeFixture.logger) {} }
                try await KubeletFixture.run(runtime, cluster, csi: csi) { kubelet in
                    try await body(runtime, kubelet, driver, cluster)
                }
                try await eventually { try StagedVolume.all(in: CSIPaths(root: root)).isEmpty }
                group.cancelAll()
                while let result = await group.nextResult() { _ = result }
            }
            let left = try LinuxSystemCalls().mountTable().entries.filter { $0.target.hasPrefix(root) }
            #expect(left.isEmpty, "\(left)")
        }
    }

    private static func volume(_ change: (inout CoreV1.PersistentVolume) -> Void = { _ in }) -> CoreV1.PersistentVolume
    {
        var volume = CoreV1.PersistentVolume {
            $0.metadata.name = "pv"
            $0.spec.accessModes = ["ReadWriteOnce"]
            $0.spec.persistentVolumeSource.csi = CoreV1.CSIPersistentVolumeSource {
                $0.driver = TestCSIDriver.name
                $0.volumeHandle = "v1"
                $0.volumeAttributes = ["tier": "slow"]
            }
        }
        change(&volume)
        return volume
    }

    /// A pod that has the claim at /data.
    private static func mount(_ pod: inout CoreV1.Pod) {
        pod.spec.volumes = [
            CoreV1.Volume {
                $0.name = "data"
                $0.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource {
                    $0.claimName = "claim"
                }
            }
        ]
        pod.spec.containers[0].volumeMounts = [
            CoreV1.VolumeMount {
                $0.name = "data"
                $0.mountPath = "/data"
            }
        ]
    }

    @Test func podsShareAVolumeAndItGoesWithTheLastOne() async throws {
        try await Self.run { runtime, kubelet, driver, _ in
            try Files.write(Array("old\n".utf8), to: "\(driver.directory)/v1/file")
            let script = "cat /data/file; id -G; stat -c %g%A /data/file; echo $0 >> /data/log; sleep 600"
            var pods: [CoreV1.Pod] = []
            for name in ["a", "b"] {
                let pod = kubelet.pod(name, script) {
                    Self.mount(&$0)
                    $0.spec.securityContext = CoreV1.PodSecurityContext { $0.fsGroup = 2000 }
                }
                try await kubelet.start(pod)
                pods.append(pod)
            }
            try await eventually { (try? Files.read("\(driver.directory)/v1/log"))?.count ?? 0 >= 16 }
            try await eventually { try await kubelet.log(pods[0]).count(where: \.isNewline) >= 3 }
            let log = try await kubelet.log(pods[0])
            #expect(log.hasPrefix("old\n"))
            #expect(log.contains("2000-rw-rw-r--"))
            #expect(driver.calls == ["stage v1", "publish v1", "publish v1"])
            let attributes = driver.state.withLock { $0.attributes }
            #expect(attributes["tier"] == "slow")
            #expect(attributes["csi.storage.k8s.io/pod.name"] == "b")
            #expect(attributes["csi.storage.k8s.io/ephemeral"] == "false")
            try await kubelet.delete(pods[0])
            #expect(!driver.calls.contains("unstage v1"))
            try await kubelet.delete(pods[1])
            try await eventually { driver.calls.suffix(2) == ["unpublish v1", "unstage v1"] }
            // What was written is still there: only the mounts are gone.
            #expect(try Files.read("\(driver.directory)/v1/log").count == 16)
            #expect(try Files.names(in: kubelet.configuration.rootDirectory + "/pods").isEmpty)
        }
    }

    @Test func theNextKubeletTakesAVolumeDown() async throws {
        try await Self.run { runtime, kubelet, driver, cluster in
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            try await kubelet.start(pod)
            let count = driver.calls.count
            try await KubeletFixture.run(runtime, cluster, csi: kubelet.tools.csi) { next in
                var known = pod
                known.status = cluster.state.withLock { $0.statuses[pod.metadata.uid] } ?? CoreV1.PodStatus()
                next.pods.update(known)
                try await eventually { next.pods.pod(uid: pod.metadata.uid)?.status.phase == "Running" }
                // What is mounted is not asked for again.
                #expect(driver.calls.count == count)
                try await next.delete(known)
                try await eventually { driver.calls.suffix(2) == ["unpublish v1", "unstage v1"] }
            }
        }
    }

    @Test func aVolumeMayBeMadeForThePodAlone() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            try Files.write(Array("made\n".utf8), to: "\(driver.directory)/ephemeral/file")
            let pod = kubelet.pod("a", "cat /data/file; sleep 600") {
                Self.mount(&$0)
                $0.spec.volumes[0].volumeSource.persistentVolumeClaim = nil
                $0.spec.volumes[0].volumeSource.csi = CoreV1.CSIVolumeSource { $0.driver = TestCSIDriver.name }
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod) == "made\n" }
            #expect(driver.calls.count == 1 && driver.calls[0].hasPrefix("publish csi-"))
            #expect(driver.state.withLock { $0.attributes }["csi.storage.k8s.io/ephemeral"] == "true")
            try await kubelet.delete(pod)
            #expect(driver.calls.count == 2 && driver.calls[1].hasPrefix("unpublish csi-"))
        }
    }

    @Test func aBlockVolumeIsADevice() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            cluster.state.withLock { $0.volumes["claim"] = Self.volume { $0.spec.volumeMode = "Block" } }
            let pod = kubelet.pod("a", "head -c 5 /dev/block | wc -c; sleep 600") {
                Self.mount(&$0)
                $0.spec.containers[0].volumeMounts = []
                $0.spec.containers[0].volumeDevices = [
                    CoreV1.VolumeDevice {
                        $0.name = "data"
                        $0.devicePath = "/dev/block"
                    }
                ]
            }
            try await kubelet.start(pod)
            try await eventually { try await kubelet.log(pod) == "5\n" }
            try await kubelet.delete(pod)
            try await eventually { driver.calls == ["stage v1", "publish v1", "unpublish v1", "unstage v1"] }
        }
    }

    @Test func whatIsMissingIsSaidAndWaitedFor() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            cluster.state.withLock { state in
                state.drivers[TestCSIDriver.name]?.spec.attachRequired = true
                state.volumes["other"] = Self.volume { $0.spec.persistentVolumeSource.csi?.driver = "nobody" }
            }
            let stray = kubelet.pod("stray", "sleep 600") {
                Self.mount(&$0)
                $0.spec.volumes[0].volumeSource.persistentVolumeClaim?.claimName = "other"
            }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            kubelet.pods.update(stray)
            kubelet.pods.update(pod)
            for text in [
                "MountVolume.SetUp failed for volume \"pv\" : "
                    + "driver name nobody not found in the list of registered CSI drivers",
                "of volume v1 does not exist yet",
            ] {
                try await cluster.awaitEvent(text)
            }
            let name = try #require(CSIVolume(Self.volume(), isReadOnly: false)).attachment(node: "node-1")
            cluster.state.withLock { state in
                state.attachments[name] = StorageV1.VolumeAttachment { $0.status.attached = true }
            }
            _ = try await kubelet.wait(for: pod) { $0.phase == "Running" }
            try await kubelet.delete(pod)
            try await kubelet.delete(stray)
        }
    }

    @Test func aVolumeThatIsBeingDetachedIsNotMounted() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            let name = try #require(CSIVolume(Self.volume(), isReadOnly: false)).attachment(node: "node-1")
            cluster.state.withLock { state in
                state.drivers[TestCSIDriver.name]?.spec.attachRequired = true
                state.attachments[name] = StorageV1.VolumeAttachment {
                    $0.metadata.deletionTimestamp = MetaV1.Time { $0.seconds = 1 }
                    $0.status.attached = true
                }
            }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            kubelet.pods.update(pod)
            try await cluster.awaitEvent("volume attachment is being deleted")
            #expect(driver.calls.isEmpty)
            try await kubelet.delete(pod)
        }
    }

    @Test(arguments: [GRPCCode.notFound, .deadlineExceeded])
    func onlyAVolumeThatMayBePublishedHoldsItsPod(code: GRPCCode) async throws {
        try await Self.run { _, kubelet, driver, cluster in
            driver.state.withLock { $0.failures = ["publish v1": code, "unpublish v1": .unavailable] }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            kubelet.pods.update(pod)
            try await cluster.awaitEvent("cannot publish v1")
            if code == .deadlineExceeded {
                await #expect(throws: CRIError.self) { try await kubelet.tools.unmountVolumes(of: pod) }
                driver.state.withLock { $0.failures = [:] }
            }
            try await kubelet.delete(pod)
            try await eventually { driver.calls.last == "unstage v1" }
        }
    }

    @Test(arguments: [GRPCCode.notFound, .deadlineExceeded])
    func onlyAVolumeThatMayBeStagedIsUnstaged(code: GRPCCode) async throws {
        try await Self.run { _, kubelet, driver, cluster in
            driver.state.withLock { $0.failures = ["stage v1": code] }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            kubelet.pods.update(pod)
            let cause = "rpc error: code = \(code.name) desc = cannot stage v1"
            try await cluster.awaitEvent("MountVolume.MountDevice failed for volume \"pv\" : \(cause)")
            try await kubelet.delete(pod)
            try await eventually {
                try StagedVolume.all(in: CSIPaths(root: kubelet.configuration.rootDirectory)).isEmpty
            }
            #expect(Set(driver.calls) == (code == .notFound ? ["stage v1"] : ["stage v1", "unstage v1"]))
        }
    }

    @Test func aVolumeThatCannotBeUnstagedHoldsNoPodAndStaysInUse() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            let root = kubelet.configuration.rootDirectory
            let name = try #require(CSIVolume(Self.volume(), isReadOnly: false)).attachment(node: "node-1")
            cluster.state.withLock { state in
                state.drivers[TestCSIDriver.name]?.spec.attachRequired = true
                state.attachments[name] = StorageV1.VolumeAttachment { $0.status.attached = true }
            }
            driver.state.withLock { $0.failures = ["unstage v1": .internal] }
            for name in ["a", "b"] {
                driver.state.withLock { $0.calls = [] }
                let pod = kubelet.pod(name, "sleep 600") { Self.mount(&$0) }
                try await kubelet.start(pod)
                #expect(driver.calls.suffix(2) == ["stage v1", "publish v1"])
                try await kubelet.delete(pod)
                try await eventually { driver.calls.last == "unstage v1" }
                #expect(VolumesInUse(below: root).names == ["kubernetes.io/csi/\(TestCSIDriver.name)^v1"])
            }
            driver.state.withLock { $0.failures = [:] }
            try await eventually { VolumesInUse(below: root).names.isEmpty }
        }
    }

    /// - Parameter isRecorded: false for a volume that was staged before staged volumes had records.
    @Test(arguments: [true, false]) func aRestartedKubeletUnstagesWhatPodsHaveLeft(isRecorded: Bool) async throws {
        try await Self.run { _, kubelet, driver, cluster in
            // The driver sees this directory, and the running kubelet does not look into it.
            let paths = CSIPaths(root: kubelet.configuration.rootDirectory + "/other")
            let drivers = try #require(kubelet.tools.csi).drivers
            func restarted() -> CSIMounter {
                CSIMounter(
                    drivers: drivers,
                    cluster: cluster,
                    system: LinuxSystemCalls(),
                    nodeName: "",
                    root: paths.root
                )
            }
            let volume = try #require(CSIVolume(Self.volume(), isReadOnly: false))
            let pod = kubelet.pod("a", "")
            _ = try await restarted().mount(volume, for: pod, hold: {}, tokens: { _ in throw CancellationError() })
            if !isRecorded { try Files.remove(Files.parent(paths.staging(volume)) + "/vol_data.json") }
            try await restarted().unmountAll(ofPod: paths.directory(ofPod: pod.metadata.uid))
            #expect(driver.calls == ["stage v1", "publish v1", "unpublish v1"])
            let staging = restarted().staging
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { await staging.run(clock: SystemWallClock(), logger: RuntimeFixture.logger) {} }
                try await eventually { try Files.names(in: "\(paths.shared)/\(TestCSIDriver.name)").isEmpty }
                group.cancelAll()
            }
            #expect(driver.calls.last == "unstage v1")
        }
    }

    @Test(arguments: [GRPCCode.internal, .outOfRange])
    func aFailedExpansionShowsInTheClaim(code: GRPCCode) async throws {
        try await Self.run { _, kubelet, driver, cluster in
            let large = ["storage": Resource.Quantity(try Quantity("2"))]
            let small = ["storage": Resource.Quantity(try Quantity("1"))]
            cluster.state.withLock { state in
                state.volumes["claim"]?.spec.capacity = large
                state.claims["claim"] = CoreV1.PersistentVolumeClaim {
                    $0.metadata.name = "claim"
                    $0.spec.resources.requests = large
                    $0.status.capacity = small
                    $0.status.allocatedResources = large
                    $0.status.allocatedResourceStatuses = ["storage": "NodeResizePending"]
                }
            }
            driver.state.withLock { $0.failures = ["expand v1 to 2": code] }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            kubelet.pods.update(pod)
            try await cluster.awaitEvent("cannot expand v1 to 2")
            var status = try #require(cluster.state.withLock { $0.claims["claim"] }).status
            let state = code == .internal ? "NodeResizeInProgress" : "NodeResizeInfeasible"
            #expect(status.allocatedResourceStatuses == ["storage": state])
            #expect(status.conditions.map(\.type) == [.nodeResizeError])
            driver.state.withLock { $0.failures = [:] }
            _ = try await kubelet.wait(for: pod) { $0.phase == "Running" }
            status = try #require(cluster.state.withLock { $0.claims["claim"] }).status
            // An infeasible expansion is not tried again, and holds no pod.
            #expect(status.capacity == (code == .internal ? large : small))
            #expect(status.conditions.isEmpty == (code == .internal))
            #expect(
                cluster.state.withLock { $0.events }.contains("claim: FileSystemResizeSuccessful")
                    == (code == .internal)
            )
            try await kubelet.delete(pod)
        }
    }

    @Test func aVolumeThatCannotBeUnmountedHoldsNoOther() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            // The volume that fails comes first by name.
            cluster.state.withLock { $0.volumes["claim"]?.metadata.name = "a-first" }
            driver.state.withLock { $0.failures = ["unpublish v1": .unavailable] }
            let pod = kubelet.pod("a", "true") { pod in
                Self.mount(&pod)
                pod.spec.restartPolicy = .never
                for name in ["inline", "scratch"] {
                    pod.spec.volumes.append(CoreV1.Volume { $0.name = name })
                    pod.spec.containers[0].volumeMounts.append(
                        .init {
                            $0.name = name
                            $0.mountPath = "/\(name)"
                        }
                    )
                }
                pod.spec.volumes[1].volumeSource.csi = CoreV1.CSIVolumeSource { $0.driver = TestCSIDriver.name }
            }
            kubelet.pods.update(pod)
            try await eventually { driver.calls.contains { $0.hasPrefix("unpublish csi-") } }
            let emptyDirs = PodPaths(kubelet.configuration, pod.metadata).volumes(of: "empty-dir")
            try await eventually { !Files.exists(emptyDirs) }
            driver.state.withLock { $0.failures = [:] }
            try await kubelet.delete(pod)
        }
    }

    @Test func aReadWriteOncePodVolumeHasOnePodAtATime() async throws {
        try await Self.run { _, kubelet, _, cluster in
            cluster.state.withLock { $0.volumes["claim"]?.spec.accessModes = [.readWriteOncePod] }
            let pods = ["a", "b"].map { name in kubelet.pod(name, "sleep 600") { Self.mount(&$0) } }
            kubelet.pods.update(pods[0])
            _ = try await kubelet.wait(for: pods[0]) { $0.phase == "Running" }
            kubelet.pods.update(pods[1])
            try await cluster.awaitEvent("ReadWriteOncePod access mode and is already in use by another pod")
            try await kubelet.delete(pods[0])
            _ = try await kubelet.wait(for: pods[1]) { $0.phase == "Running" }
            try await kubelet.delete(pods[1])
        }
    }

    @Test func aDriverChoosesWhereItGetsTokens() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            for isSecret in [false, true] {
                cluster.state.withLock { state in
                    state.drivers[TestCSIDriver.name]?.spec.tokenRequests = [
                        StorageV1.TokenRequest { $0.audience = "a" }
                    ]
                    state.drivers[TestCSIDriver.name]?.spec.serviceAccountTokenInSecrets = isSecret
                }
                let pod = kubelet.pod("\(isSecret)", "true") { Self.mount(&$0) }
                try await kubelet.start(pod)
                let places = driver.state.withLock { [$0.secrets, $0.attributes] }
                #expect(places.map { $0["csi.storage.k8s.io/serviceAccount.tokens"] != nil } == [isSecret, !isSecret])
                try await kubelet.delete(pod)
            }
        }
    }

    @Test func theVolumeLimitIsCountedAgain() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            let csi = try #require(kubelet.tools.csi)
            let volume = try #require(CSIVolume(Self.volume(), isReadOnly: false))
            driver.state.withLock { $0.volumesMax = 3 }
            for period in [nil, Int64(10)] {
                cluster.state.withLock { state in
                    state.drivers[TestCSIDriver.name]?.spec.attachRequired = true
                    state.drivers[TestCSIDriver.name]?.spec.nodeAllocatableUpdatePeriodSeconds = period
                    state.attachments[volume.attachment(node: "node-1")] = StorageV1.VolumeAttachment {
                        $0.status.attachError = StorageV1.VolumeError {
                            $0.message = "full"
                            $0.errorCode = 8
                        }
                    }
                }
                await #expect(throws: OperationError("full", isAttachmentLimit: period != nil)) {
                    try await csi.mount(
                        volume,
                        for: kubelet.pod("a", ""),
                        hold: {},
                        tokens: { _ in throw CancellationError() }
                    )
                }
                #expect(try csi.drivers.driver(TestCSIDriver.name).info.maxVolumesPerNode == (period == nil ? 7 : 3))
            }
            let clock = HastyClock()
            let counts = Mutex<[Int64]>([])
            let drivers = CSIDrivers(root: csi.root, clock: clock, logger: RuntimeFixture.logger) { _, info in
                counts.withLock { $0.append(info?.maxVolumesPerNode ?? 0) }
            }
            try await drivers.add(TestCSIDriver.name, socket: driver.socket)
            await drivers.keepCounted { _ in
                // The count tells the time at which the driver was asked.
                driver.state.withLock { $0.volumesMax = clock.now().secondsSinceEpoch }
                return 90
            }
            #expect(counts.withLock { $0 } == [3, 60, 150, 240])
            await drivers.remove(TestCSIDriver.name)
        }
    }

    /// Lets five minutes pass without waiting, and then cancels whoever sleeps.
    private final class HastyClock: WallClock {
        private let time = Mutex(Instant(nanosecondsSinceEpoch: 0))

        func now() -> Instant { self.time.withLock { $0 } }

        func sleep(for duration: Duration) async throws {
            self.time.withLock { $0 = $0 + duration }
            if self.now().secondsSinceEpoch > 300 { throw CancellationError() }
        }
    }

    @Test func aVolumeGrowsUnderItsPodAndSaysHowFullItIs() async throws {
        try await Self.run { _, kubelet, driver, cluster in
            let small = Resource.Quantity(try Quantity("1Gi"))
            let large = Resource.Quantity(try Quantity("2Gi"))
            cluster.state.withLock { state in
                state.volumes["claim"]?.spec.capacity = ["storage": small]
                state.claims["claim"] = CoreV1.PersistentVolumeClaim {
                    $0.metadata.name = "claim"
                    $0.spec.resources.requests = ["storage": large]
                    $0.status.capacity = ["storage": small]
                    $0.status.conditions = ["FileSystemResizePending", "Other"].map { type in
                        CoreV1.PersistentVolumeClaimCondition { $0.type = type }
                    }
                }
            }
            let pod = kubelet.pod("a", "sleep 600") { Self.mount(&$0) }
            try await kubelet.start(pod)
            let expander = kubelet.tools.expander
            await expander.expandAll(of: kubelet.pods)
            #expect(!driver.calls.contains { $0.hasPrefix("expand") }, "its controller has not made it larger yet")
            cluster.state.withLock { $0.volumes["claim"]?.spec.capacity = ["storage": large] }
            await expander.expandAll(of: kubelet.pods)
            await expander.expandAll(of: kubelet.pods)
            #expect(driver.calls.filter { $0.hasPrefix("expand") } == ["expand v1 to 2147483648"])
            let status = try #require(cluster.state.withLock { $0.claims["claim"] }).status
            #expect(status.capacity == ["storage": large])
            #expect(status.conditions.map(\.type) == ["Other"])
            let event = "MountVolume.NodeExpandVolume succeeded for volume \"pv\" node-1"
            #expect(cluster.state.withLock { $0.events }.contains("FileSystemResizeSuccessful: " + event))

            let metrics = try #require(
                await KubeletMetrics(context: kubelet.context, provider: kubelet.provider, pods: kubelet.pods).text([])
            )
            let labels = #"{namespace="default",persistentvolumeclaim="claim"}"#
            for (name, value) in [("used_bytes", 500), ("available_bytes", 400), ("inodes_used", 6)] {
                #expect(metrics.contains("\nkubelet_volume_stats_\(name)\(labels) \(value)\n"))
            }
            try await kubelet.delete(pod)

            // A volume that has grown without a pod is expanded before the next one starts.
            cluster.state.withLock { $0.claims["claim"]?.status.capacity = ["storage": small] }
            let next = kubelet.pod("b", "sleep 600") { Self.mount(&$0) }
            try await kubelet.start(next)
            #expect(driver.calls.last == "expand v1 to 2147483648")
            try await kubelet.delete(next)
        }
    }
}
