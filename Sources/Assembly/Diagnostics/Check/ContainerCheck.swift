internal import Archives
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import NodeConfiguration
internal import NodeState
internal import RPC
internal import Reporting
internal import Runtime

/// The check of `martlet check` that runs a container. Its image is made on the spot, and holds one program that only
/// exits, so that neither a registry nor a program of the machine is needed.
struct ContainerCheck: Sendable {
    private static let startTime = Duration.seconds(40)
    /// The reasons for which a container waits that do not pass by themselves.
    private static let blockers: Set = [
        "CreateContainerError", "CreateContainerConfigError", "RunContainerError", "ImageInspectError",
        "ErrImageNeverPull",
    ]

    let node: NodeQuestions
    /// The name of this check.
    let name: String

    private var image: String { "martlet.local/check:\(self.name)" }

    /// Runs the container, and removes its image again.
    /// - Parameter create: creates a pod in this namespace, and returns the name under which the API has it.
    func run(in namespace: String, create: (CoreV1.Pod) async throws -> String) async -> CheckResult {
        guard self.node.options.externalRuntime == nil else {
            return CheckResult("container", skipped: "an external runtime has the node's images")
        }
        var pod = CanaryObjects.pod("\(self.name)-container", in: namespace, on: self.node.options.nodeName)
        pod.spec.containers[0].image = self.image
        pod.spec.restartPolicy = .never
        var finding: Finding?
        do {
            try await self.importImage()
            try await self.awaitSuccess(of: try await create(pod), in: namespace)
        } catch {
            let remedy = "see \(command: .logs("runtime"))"
            finding = Finding(.checkFailed, "no container starts on this node", cause: "\(error)", remedy: remedy)
        }
        let request = CRI.RemoveImageRequest { $0.image = CRI.ImageSpec { $0.image = self.image } }
        // A task of its own is not cancelled with this one.
        _ = await Task { try? await self.node.askRuntime { try await $0.call(CRI.ImageService.removeImage, request) } }
            .value
        return CheckResult("container", "image, runtime, cgroups", finding: finding)
    }

    private func importImage() async throws {
        let directory = "\(self.node.options.stateDirectory)/sample-image.\(self.name)"
        try Files.makeDirectories(directory, mode: 0o700)
        defer { try? Files.removeTree(directory) }
        // The argument gives the image of each check its own ID, so that no check removes that of another.
        let command = ["/exit", self.name]
        let layout = try SampleImage.makeLayout(in: directory, name: self.image, command: command, layer: Self.layer())
        _ = try await ImageStore(directory: self.node.layout.images).importImages(from: layout)
    }

    private func awaitSuccess(of name: String, in namespace: String) async throws {
        let late = BootstrapError(.notReady, "it has not run within \(Self.startTime.components.seconds) s")
        try await SystemWallClock().wait(every: .milliseconds(200), timeout: Self.startTime, throwing: late) {
            let pod = try? await self.node.askAPI {
                try await $0.get(CoreV1.Pod.self, namespace: namespace, name: name)
            }
            let state = pod?.status.containerStatuses.first?.state
            if let end = state?.terminated {
                guard end.exitCode != 0 else { return true }
                throw BootstrapError(.process, end.message.nonEmpty ?? "it has exited with status \(end.exitCode)")
            }
            if let waiting = state?.waiting, Self.blockers.contains(waiting.reason) {
                throw BootstrapError(.process, waiting.message)
            }
            return false
        }
    }

    private static func layer() throws -> [UInt8] {
        var layer: [UInt8] = []
        let tar = try TarWriter { layer += $0 }
        let program = Self.program
        try tar.begin(ArchiveEntry(path: "exit", kind: .file, mode: 0o755, size: Int64(program.count)))
        try program.withUnsafeBytes(tar.write)
        try tar.finish()
        return layer
    }

    /// The executable: an ELF header, one program header and the code (elf(5)).
    private static var program: [UInt8] {
        func field(_ value: Int, bytes: Int) -> [UInt8] {
            (0..<bytes).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
        }
        let headerBytes = 64
        let segmentBytes = 56
        let address = 0x40_0000
        let size = headerBytes + segmentBytes + Self.code.count
        let header: [[UInt8]] = [
            [0x7f], Array("ELF".utf8), [2, 1, 1], [UInt8](repeating: 0, count: 9),  // 64 bits, little-endian
            field(2, bytes: 2), field(Self.machine, bytes: 2), field(1, bytes: 4),  // an executable
            field(address + headerBytes + segmentBytes, bytes: 8),  // the entry point
            field(headerBytes, bytes: 8), field(0, bytes: 8), field(0, bytes: 4),  // the offsets of the tables
            field(headerBytes, bytes: 2), field(segmentBytes, bytes: 2), field(1, bytes: 2), field(0, bytes: 6),
        ]
        let segment: [[UInt8]] = [
            field(1, bytes: 4), field(5, bytes: 4),  // to be loaded, readable and executable
            field(0, bytes: 8), field(address, bytes: 8), field(address, bytes: 8),
            field(size, bytes: 8), field(size, bytes: 8), field(0x1_0000, bytes: 8),
        ]
        return Array((header + segment).joined()) + Self.code
    }

    #if arch(arm64)
        private static let machine = 183
        /// `mov x0, #0; mov x8, #93; svc #0`, which is `exit(0)`.
        private static let code: [UInt8] = [0x00, 0x00, 0x80, 0xd2, 0xa8, 0x0b, 0x80, 0xd2, 0x01, 0x00, 0x00, 0xd4]
    #else
        private static let machine = 62
        /// `xor edi, edi; mov eax, 60; syscall`, which is `exit(0)`.
        private static let code: [UInt8] = [0x31, 0xff, 0xb8, 0x3c, 0x00, 0x00, 0x00, 0x0f, 0x05]
    #endif
}
