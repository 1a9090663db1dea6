import Testing

/// Files that a pod or an image has made are opened only through `TenantDirectory`.
struct TenantFileTests {
    private static let folders = [
        "Sources/Components/Kubelet/", "Sources/Components/Runtime/", "Sources/Assembly/CommandLineTool/Copy/",
    ]
    /// The calls that open whatever a path leads to.
    private static let calls = [
        "Files.read", "Files.line", "Files.write", "Files.replace(", "Descriptor(path:", "Descriptor(in",
        "JSONFile.read",
        "Glibc.open", "fopen(", "openat(", "FileHandle", "Data(contentsOf",
    ]
    /// The beginnings of paths that no tenant controls.
    private static let hostPaths = [#""/proc/"#, #""/sys/"#, #""/etc/"#]

    /// The files and folders that may make such calls. Add one only if no tenant can write to what it opens.
    private static let exempt: [(reason: String, names: [String])] = [
        (
            "the kernel's files",
            [
                "CgroupFileWriter", "CgroupDetails", "CgroupResize", "CgroupMove", "CPUTopology", "MachineFacts",
                "HostConsole", "SandboxScopes", "HostMounter+ISCSI", "AppArmorDefault",
            ]
        ),
        (
            "the administrator's files",
            [
                "ClientAuthorityFile", "ResolverConfiguration+Host", "StaticPodSource", "LogindSource",
                "NetworkConfigurations", "CDIEdits", "SeccompProfile",
            ]
        ),
        (
            "Martlet's own files",
            [
                "ClaimRecord", "DeviceManager", "UserNamespaces", "SharedPodLogs", "PullRecords", "CPUManager",
                "CSIRecord", "CSIMounter", "MountedVolume", "ISCSIDisk", "SandboxNamespaces", "RuntimeService",
                "StagedVolume", "HostLocalStore", "OutputPump",
                "PipeChannels", "ContainerIO", "ContainerTasks", "ContainerSessions", "SeccompCache",
                "RuntimeInventory", "RecordTable", "VerboseInfo", "Shims", "JSONFile",
            ]
        ),
        ("the store's files, and images that `ImageFiles` and `TreeWriter` confine", ["Images"]),
        ("the disks of volumes, which are only probed", ["MountPrograms"]),
        ("volumes that containers cannot write", ["AtomicDirectory"]),
        ("paths that the pod's author was allowed to name", ["VolumeMounter"]),
        (
            "places that are mounted or changed, and never opened for their content",
            [
                "SubPath", "VolumeOwnership", "HostMounts", "ImageVolumes",
            ]
        ),
        (
            "the user's own files, and the destination that the user has named",
            ["TreeSender", "Descriptor+Destination"]
        ),
    ]

    private static func opensByPath(_ line: String) -> Bool {
        Self.calls.contains { line.contains($0) } && !Self.hostPaths.contains { line.contains($0) }
    }

    @Test func onlyTrustedFilesAreOpenedByPath() throws {
        let exempt = Set(Self.exempt.flatMap(\.names).map { Substring($0) })
        let files = SourceTree.sources.filter { Self.folders.contains(where: $0.path.hasPrefix) }
        try #require(files.contains { $0.path.hasSuffix("/TerminationMessage.swift") })
        let found = files.filter { exempt.isDisjoint(with: $0.path.dropLast(6).split(separator: "/")) }.flatMap {
            file in
            file.code.filter { Self.opensByPath($0.text) }.map { "\(file.path):\($0.number)" }
        }
        #expect(found.isEmpty, "use `TenantDirectory`:\n\(found.joined(separator: "\n"))")
    }

    @Test func callsByPathAreRecognized() {
        #expect(Self.opensByPath("let file = try? Descriptor(path: path, .readOnly)"))
        #expect(Self.opensByPath("paths.map(Files.line)"))
        #expect(!Self.opensByPath(#"Files.line("/proc/meminfo")"#))
    }
}
