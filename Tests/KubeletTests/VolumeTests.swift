import Core
import Glibc
import KubernetesAPI
import Linux
import Logging
import TestSupport
import Testing
import Wire

@testable import Kubelet

struct VolumeTests {
    private static func builder(_ configMaps: [String: CoreV1.ConfigMap]) -> PayloadBuilder {
        let fields = PodFields(pod: makePod("c"), node: SimulatedPod.node, podIPs: [])
        return PayloadBuilder(fields: fields, references: ReferencedObjects(configMaps: configMaps))
    }

    private static func source(_ change: (inout CoreV1.ConfigMapVolumeSource) -> Void) -> CoreV1.VolumeSource {
        CoreV1.VolumeSource { source in
            source.configMap = CoreV1.ConfigMapVolumeSource {
                $0.localObjectReference.name = "cm"
                change(&$0)
            }
        }
    }

    private static let configMap = CoreV1.ConfigMap {
        $0.data = ["a": "1", "b": "2"]
        $0.binaryData = ["raw": [0, 255]]
    }

    @Test func allKeysBecomeFiles() throws {
        let payload = try Self.builder(["cm": Self.configMap]).payload(of: Self.source { _ in })
        #expect(payload?.files.keys.sorted() == ["a", "b", "raw"])
        #expect(payload?.files["raw"]?.bytes == [0, 255])
        #expect(payload?.files["a"]?.mode == 0o644)
    }

    @Test func itemsChooseKeysPathsAndModes() throws {
        let source = Self.source {
            $0.items = [
                CoreV1.KeyToPath {
                    $0.key = "a"
                    $0.path = "dir/x"
                    $0.mode = 0o400
                }
            ]
        }
        let payload = try Self.builder(["cm": Self.configMap]).payload(of: source)
        #expect(payload?.files == ["dir/x": VolumePayload.File(bytes: [49], mode: 0o400)])
    }

    @Test func whatIsMissingIsNamed() throws {
        let absent = OperationError("configmap \"cm\" not found")
        #expect(throws: absent) { try Self.builder([:]).payload(of: Self.source { _ in }) }
        let optional = try Self.builder([:]).payload(of: Self.source { $0.optional = true })
        #expect(optional?.files.isEmpty == true)
        let source = Self.source { source in
            source.items = [
                CoreV1.KeyToPath {
                    $0.key = "zz"
                    $0.path = "zz"
                }
            ]
        }
        let key = OperationError("configmap references non-existent config key: zz")
        #expect(throws: key) { try Self.builder(["cm": Self.configMap]).payload(of: source) }
    }

    @Test(arguments: ["../x", "/x", "a/../../x", "..data", "", "a//b", "a/./b", "a/../\u{301}b", "/\u{301}x"])
    func pathsStayInside(path: String) {
        #expect(!VolumePayload.isSafe(path))
    }

    @Test func pathsAreNoLongerThanTheKernelTakes() {
        #expect(VolumePayload.isSafe(String(repeating: "a/", count: 2047) + "f"))
        #expect(!VolumePayload.isSafe(String(repeating: "a/", count: 2048) + "f"))
    }

    /// The second line of defence, for a path that every validation has let through.
    @Test func aPayloadCannotLeaveItsVolume() throws {
        try Scratch.with { root in
            let directory = AtomicDirectory(volume: try ConfinedDirectory(creating: root + "/volume"))
            let payload = VolumePayload(files: ["a/../../../escaped": .init(bytes: [1], mode: 0o644)])
            #expect(throws: SyscallError.self) { try directory.write(payload, group: nil) }
            #expect(try Files.names(in: root) == ["volume"])
        }
    }

    @Test func filesWithSimilarNamesStayApart() throws {
        try Scratch.with { root in
            let directory = AtomicDirectory(volume: try ConfinedDirectory(creating: root))
            var payload = VolumePayload()
            let names = ["a.new", "a", "caf\u{E9}", "cafe\u{301}"]
            for name in names {
                payload.files[name] = .init(bytes: Array(name.utf8), mode: 0o644)
                try directory.write(payload, group: nil)
                for (name, file) in payload.files { #expect(try Files.read("\(root)/\(name)") == file.bytes) }
            }
            #expect(try Files.names(in: root).count { !$0.hasPrefix("..") } == names.count)
        }
    }

    @Test func anInterruptedWriteIsCompleted() throws {
        try Scratch.with { root in
            let directory = AtomicDirectory(volume: try ConfinedDirectory(creating: root))
            var payload = VolumePayload()
            payload.files["a"] = .init(bytes: [1], mode: 0o644)
            try directory.write(payload, group: nil)
            try Files.remove("\(root)/a")
            try directory.write(payload, group: nil)
            #expect(try Files.read("\(root)/a") == [1])
        }
    }

    @Test func directoryChangesAtOnce() throws {
        try Scratch.with { root in
            let directory = AtomicDirectory(volume: try ConfinedDirectory(creating: root))
            var payload = VolumePayload()
            payload.files = ["a": .init(bytes: [1], mode: 0o644), "d/e": .init(bytes: [2], mode: 0o600)]
            try directory.write(payload, group: nil)
            #expect(try Files.read(root + "/a") == [1])
            #expect(try Files.read(root + "/d/e") == [2])
            let first = Files.linkTarget(root + "/..data")
            try directory.write(payload, group: nil)
            #expect(Files.linkTarget(root + "/..data") == first, "an unchanged volume is left alone")
            payload.files = ["a": .init(bytes: [3], mode: 0o644), "n": .init(bytes: [4], mode: 0o644)]
            try directory.write(payload, group: nil)
            #expect(try Files.read(root + "/a") == [3])
            #expect(Files.kind(of: root + "/d") == nil)
            #expect(try Files.names(in: root).filter { !$0.hasPrefix("..") } == ["a", "n"])
            #expect(try Files.names(in: root).filter { $0.hasPrefix("..") }.count == 2, "old content is removed")
        }
    }

    @Test func volumesAreMadeAndRemoved() throws {
        try Scratch.with { root in
            var pod = makePod("c")
            pod.spec.volumes = [
                CoreV1.Volume {
                    $0.name = "e"
                    $0.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource()
                },
                CoreV1.Volume {
                    $0.name = "h"
                    $0.volumeSource.hostPath = CoreV1.HostPathVolumeSource {
                        $0.path = root + "/host"
                        $0.type = "DirectoryOrCreate"
                    }
                },
            ]
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            let paths = PodPaths(configuration, pod.metadata)
            let mounter = VolumeMounter(pod: pod, paths: paths, system: RecordingSystemCalls())
            let places = try mounter.mountAll(Self.builder([:]))
            #expect(places["h"] == root + "/host")
            #expect(places["e"] == root + "/pods/u1/volumes/kubernetes.io~empty-dir/e")
            try Files.write([1], to: (places["e"] ?? "") + "/kept")
            #expect(try mounter.mountAll(Self.builder([:])) == places)
            #expect(Files.exists((places["e"] ?? "") + "/kept"))
            try mounter.unmount()
            #expect(!Files.exists(paths.root))
            #expect(Files.exists(root + "/host"), "a host path outlives the pod")
        }
    }

    @Test func hostPathsAreChecked() throws {
        try Scratch.with { root in
            let error = OperationError("hostPath type check failed: \(root)/x is not a directory")
            #expect(throws: error) { try HostPathCheck.prepare(root + "/x", type: "Directory") }
            try HostPathCheck.prepare(root + "/f", type: "FileOrCreate")
            #expect(Files.kind(of: root + "/f") == .file)
            let socket = OperationError("hostPath type check failed: \(root)/f is not a socket file")
            #expect(throws: socket) { try HostPathCheck.prepare(root + "/f", type: "Socket") }
        }
    }

    @Test(arguments: ["HugePages-2Mi", "Floppy"]) func mediaAreMadeOrRefused(_ medium: String) throws {
        try Scratch.with { root in
            var pod = makePod("c")
            pod.spec.containers[0].resources.requests["hugepages-2Mi"] = Resource.Quantity { $0.string = "4Mi" }
            pod.spec.volumes = [
                CoreV1.Volume {
                    $0.name = "e"
                    $0.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource { $0.medium = .init(rawValue: medium) }
                }
            ]
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            let calls = RecordingSystemCalls()
            let mounter = VolumeMounter(pod: pod, paths: PodPaths(configuration, pod.metadata), system: calls)
            if medium == "Floppy" {
                let text = "unknown storage medium \"Floppy\""
                #expect(throws: OperationError(text)) { try mounter.mountAll(Self.builder([:])) }
            } else {
                let place = try mounter.mountAll(Self.builder([:]))["e"] ?? ""
                #expect(calls.calls == ["mount hugetlbfs \(place)"])
            }
        }
    }

    @Test func noRepositoryIsCloned() throws {
        try Scratch.with { root in
            var pod = makePod("c")
            pod.spec.volumes = [
                CoreV1.Volume {
                    $0.name = "g"
                    $0.volumeSource.gitRepo = CoreV1.GitRepoVolumeSource { $0.repository = "r" }
                }
            ]
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            let calls = RecordingSystemCalls()
            let mounter = VolumeMounter(pod: pod, paths: PodPaths(configuration, pod.metadata), system: calls)
            let text = "git-repo volume plugin has been disabled; clone into an emptyDir with an init container"
            #expect(throws: OperationError(text)) { try mounter.mountAll(Self.builder([:])) }
        }
    }

    @Test func anEmptyDirKeepsTheModeThatThePodHasSet() throws {
        try Scratch.with { root in
            var pod = makePod("c").mounting("e", CoreV1.VolumeSource { $0.emptyDir = CoreV1.EmptyDirVolumeSource() })
            pod.spec.securityContext = CoreV1.PodSecurityContext { $0.fsGroup = Int64(getegid()) }
            let mounter = Self.mounter(of: pod, in: root)
            let path = try mounter.mount(pod.spec.volumes[0]).path
            #expect(try FileStatus(path).permissions == 0o2777)
            try Files.setMode(path, 0o700)
            _ = try mounter.mount(pod.spec.volumes[0])
            #expect(try FileStatus(path).permissions == 0o700)
        }
    }

    @Test func aPodsVolumesShareOneLimit() throws {
        try Scratch.with { root in
            let pod = makePod("c").mounting("v", Self.source { _ in })
            let mounter = Self.mounter(of: pod, in: root)
            let builder = Self.builder(["cm": Self.configMap])
            let room = try (128 << 20) - mounter.mount(pod.spec.volumes[0], builder).payloadBytes
            _ = try mounter.mount(pod.spec.volumes[0], builder, takenBytes: room)
            #expect(throws: OperationError.self) {
                try mounter.mount(pod.spec.volumes[0], builder, takenBytes: room + 1)
            }
        }
    }

    @Test func onlyVolumesThatAreStillMountedAreFoundAgain() throws {
        try Scratch.with { root in
            let paths = Self.mounter(of: makePod("c"), in: root).paths
            let volumes = [
                "plain": MountedVolume(path: "/srv", group: 7),
                "kept": MountedVolume(path: "/proc/x", isMountPoint: true),
                "lost": MountedVolume(path: root + "/lost", isMountPoint: true),
            ]
            for (name, volume) in volumes { try volume.record(as: name, in: paths) }
            try Files.write(Array("{".utf8), to: paths.volumeRecords + "/damaged")
            let system = RecordingSystemCalls()
            system.setMountTable(MountTable(parsing: Array("1 1 0:1 / /proc/x rw - nfs a:/b rw".utf8)))
            #expect(try MountedVolume.recorded(in: paths, system) == volumes.filter { $0.key != "lost" })
        }
    }

    @Test func mountOptionsAreThoseOfKubernetes() {
        var volume = CoreV1.PersistentVolume { $0.spec.mountOptions = ["rw", "hard", "", "hard"] }
        #expect(HostVolume(volume, isReadOnly: false).options == ["hard", "rw"])
        #expect(HostVolume(volume, isReadOnly: true).options == ["hard", "ro"])
        volume.metadata.annotations["volume.beta.kubernetes.io/mount-options"] = "soft,nolock"
        #expect(HostVolume(volume, isReadOnly: false).options == ["nolock", "soft"])
    }

    private static func mounter(of pod: CoreV1.Pod, in root: String) -> VolumeMounter {
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        configuration.rootDirectory = root
        return VolumeMounter(pod: pod, paths: PodPaths(configuration, pod.metadata), system: RecordingSystemCalls())
    }

    @Test func mountsAreNestedInTheClosestOne() {
        let paths = ["/conf/", "/conf/a/./b", "/config", "/conf/a/b/c", "/x/../conf/d"]
        #expect(
            NestedMount.all(among: paths) == [
                NestedMount(inner: 1, outer: 0, names: ["a", "b"]), NestedMount(inner: 3, outer: 1, names: ["c"]),
                NestedMount(inner: 4, outer: 0, names: ["d"]),
            ]
        )
    }

    @Test func mountPointsAreMadeAndOutlastUpdates() throws {
        try Scratch.with { root in
            var pod = makePod("c")
            pod.spec.volumes = [
                CoreV1.Volume {
                    $0.name = "outer"
                    $0.volumeSource = Self.source { _ in }
                },
                CoreV1.Volume { $0.name = "inner" },
            ]
            pod.spec.containers[0].terminationMessagePath = "/conf/message"
            pod.spec.containers[0].volumeMounts = [("inner", "/conf/more/deep"), ("outer", "/conf")].map { name, path in
                CoreV1.VolumeMount {
                    $0.name = name
                    $0.mountPath = path
                }
            }
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            let paths = PodPaths(configuration, pod.metadata)
            let mounter = VolumeMounter(pod: pod, paths: paths, system: RecordingSystemCalls())
            let places = try mounter.mountAll(Self.builder(["cm": Self.configMap]))
            let files = ContainerFiles(
                pod: pod,
                container: pod.spec.containers[0],
                paths: paths,
                volumes: places,
                images: [:],
                system: mounter.system,
                logger: Logger(label: "test")
            )
            _ = try files.mounts(attempt: 0, environment: [])
            _ = try mounter.mountAll(Self.builder(["cm": CoreV1.ConfigMap { $0.data = ["a": "new"] }]))
            let outer = try #require(places["outer"])
            #expect(try Files.names(in: outer).filter { !$0.hasPrefix("..") } == ["a", "message", "more"])
            #expect(Files.kind(of: outer + "/more/deep") == .directory && Files.kind(of: outer + "/message") == .file)
        }
    }

    @Test(arguments: [false, true]) func aMountIsRecursivelyReadOnlyIfPossible(isPossible: Bool) throws {
        try Scratch.with { root in
            var files = Self.files(below: root, volume: root) {
                $0.readOnly = true
                $0.recursiveReadOnly = .ifPossible
            }
            files.hasRecursiveReadOnly = isPossible
            let mounts = try files.mounts(attempt: 0, environment: [])
            #expect(mounts.first?.recursiveReadOnly == isPossible)
        }
    }

    @Test func aSubPathOfAMissingHostPathNamesThatPath() throws {
        try Scratch.with { root in
            let files = Self.files(below: root, volume: root + "/absent") { $0.subPath = "part" }
            #expect(throws: StartFailure(.config, "stat \(root)/absent: no such file or directory")) {
                try files.mounts(attempt: 0, environment: [])
            }
        }
    }

    /// Returns the files of a container that mounts one volume.
    private static func files(below root: String, volume: String, adjust: (inout CoreV1.VolumeMount) -> Void)
        -> ContainerFiles
    {
        var mount = CoreV1.VolumeMount()
        mount.name = "v"
        mount.mountPath = "/v"
        adjust(&mount)
        var pod = makePod("c")
        pod.spec.containers[0].volumeMounts = [mount]
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        configuration.rootDirectory = root
        return ContainerFiles(
            pod: pod,
            container: pod.spec.containers[0],
            paths: PodPaths(configuration, pod.metadata),
            volumes: ["v": volume],
            images: [:],
            system: RecordingSystemCalls(),
            logger: Logger(label: "test")
        )
    }

    @Test func tokensBelongToThePodsOnlyUser() throws {
        let projections = ["vault", ""].map { audience in
            CoreV1.ServiceAccountTokenProjection {
                $0.audience = audience
                $0.path = "token"
            }
        }
        let source = CoreV1.VolumeSource {
            $0.projected = CoreV1.ProjectedVolumeSource {
                $0.sources = [CoreV1.VolumeProjection { $0.serviceAccountToken = projections[0] }]
            }
        }
        func token(_ pod: CoreV1.Pod) throws -> VolumePayload.File? {
            let fields = PodFields(pod: pod, node: SimulatedPod.node, podIPs: [])
            var builder = PayloadBuilder(fields: fields, references: ReferencedObjects())
            for projection in projections {
                builder.tokens[projection] = .init(
                    text: projection.audience,
                    refreshAt: .init(nanosecondsSinceEpoch: 0)
                )
            }
            return try builder.payload(of: source)?.files["token"]
        }
        let bytes = Array("vault".utf8)
        var pod = makePod("c")
        #expect(try token(pod) == .init(bytes: bytes, mode: 0o644))
        pod.spec.securityContext = CoreV1.PodSecurityContext { $0.runAsUser = 1500 }
        #expect(try token(pod) == .init(bytes: bytes, mode: 0o600, user: 1500))
        pod.spec.initContainers = [
            CoreV1.Container { $0.securityContext = CoreV1.SecurityContext { $0.runAsUser = 0 } }
        ]
        #expect(try token(pod) == .init(bytes: bytes, mode: 0o644))
        pod.spec.securityContext?.fsGroup = 700
        #expect(try token(pod) == .init(bytes: bytes, mode: 0o600))
    }

    @Test func theGroupMayReadEveryFile() throws {
        try Scratch.with { root in
            let payload = VolumePayload(files: ["d/a": .init(bytes: [], mode: 0o200, user: geteuid())])
            try AtomicDirectory(volume: try ConfinedDirectory(creating: root)).write(payload, group: getegid())
            #expect(try FileStatus(root + "/d/a").permissions == 0o640)
            #expect(try FileStatus(root + "/..data/d").permissions & 0o2000 != 0)
        }
    }
}

extension VolumeMounter {
    /// Mounts the pod's volumes, and returns their paths by name.
    fileprivate func mountAll(_ payloads: PayloadBuilder) throws -> [String: String] {
        var places: [String: String] = [:]
        for volume in self.pod.spec.volumes {
            let mounted = try volume.volumeSource.isMadeOfObjects ? self.mount(volume, payloads) : self.mount(volume)
            places[volume.name] = mounted.path
        }
        return places
    }
}
