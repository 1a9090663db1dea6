internal import Documents
internal import Linux

/// The `containerEdits` of the Container Device Interface: the changes to a container that give it a device.
struct CDIEdits: Decodable, Sendable {
    private struct Node: Decodable {
        var path: String
        var hostPath, type, permissions: String?
        var major, minor: Int64?
        var fileMode, uid, gid: UInt32?
    }

    private struct Mount: Decodable {
        var hostPath, containerPath: String
        var type: String?
        var options: [String]?
    }

    private struct Hook: Decodable {
        var hookName, path: String
        var args, env: [String]?
        var timeout: Int?
    }

    /// A CDI specification: one file.
    private struct Document: Decodable {
        struct Device: Decodable {
            var name: String
            var containerEdits: CDIEdits?
        }

        var kind: String
        var devices: [Device]
        /// The edits for every container that gets one of the devices.
        var containerEdits: CDIEdits?
    }

    private static let hookNames = [
        "prestart", "createRuntime", "createContainer", "startContainer", "poststart", "poststop",
    ]

    private var env: [String]?
    private var deviceNodes: [Node]?
    private var mounts: [Mount]?
    private var hooks: [Hook]?
    private var additionalGids: [UInt32]?
    private var intelRdt, netDevices: JSONValue?

    /// The edits for a container's CDI devices, named `vendor.com/class=name`. Blocking.
    /// - Parameter directories: those of the specifications, read anew each time; a later one overrides an earlier.
    static func resolve(
        for config: CRI.ContainerConfig,
        in directories: [String] = ["/etc/cdi", "/var/run/cdi"]
    ) throws -> [CDIEdits] {
        let annotated = config.annotations.filter { $0.key.hasPrefix("cdi.k8s.io/") }.sorted { $0.key < $1.key }
        let names =
            config.cdiDevices.map(\.name) + annotated.flatMap { $0.value.split(separator: ",").map(String.init) }
        guard !names.isEmpty else { return [] }
        let (documents, unreadable) = Self.read(directories)
        var edits: [CDIEdits?] = []
        var seen: Set<String> = []
        var used: Set<Int> = []
        for name in names where seen.insert(name).inserted {
            let found = documents.enumerated().flatMap { place, document in
                document.devices.filter { "\(document.kind)=\($0.name)" == name }.map { (place, $0) }
            }
            guard let (place, device) = found.last else {
                let hint = unreadable.isEmpty ? "" : " (not valid: \(unreadable.joined(separator: ", ")))"
                throw RuntimeError(
                    .invalidArgument,
                    "CDI device injection failed: unresolvable CDI devices \(name)\(hint)"
                )
            }
            if used.insert(place).inserted { edits.append(documents[place].containerEdits) }
            edits.append(device.containerEdits)
        }
        return edits.compactMap(\.self)
    }

    /// Reads all CDI specifications. A broken file is skipped, so that other vendors' devices still work.
    private static func read(_ directories: [String]) -> (documents: [Document], unreadable: [String]) {
        var documents: [Document] = []
        var unreadable: [String] = []
        for directory in directories {
            let names = ((try? Files.names(in: directory)) ?? []).sorted()
            for name in names where name.hasSuffix(".json") || name.hasSuffix(".yaml") {
                let path = "\(directory)/\(name)"
                do {
                    let bytes = try Files.read(path, upTo: 16 << 20)
                    let json = name.hasSuffix(".json") ? bytes : try YAMLReader.value(bytes).encoded
                    documents.append(try JSONFile.decode(Document.self, from: json, path))
                } catch {
                    unreadable.append(path)
                }
            }
        }
        return (documents, unreadable)
    }

    /// Applies the edits to an OCI specification. Blocking, because it reads the host's device nodes.
    func apply(to specification: inout OCISpecification) throws {
        guard self.intelRdt == nil, self.netDevices == nil else {
            throw RuntimeError(
                .invalidArgument,
                "CDI device injection failed: intelRdt and netDevices are not supported"
            )
        }
        for entry in self.env ?? [] {
            let name = entry.prefix { $0 != "=" } + "="
            specification.process.env = specification.process.env.filter { !$0.hasPrefix(name) } + [entry]
        }
        for node in self.deviceNodes ?? [] { try Self.add(node, to: &specification) }
        for mount in self.mounts ?? [] {
            let path = mount.containerPath
            specification.mounts.removeAll { $0.destination == path }
            // The mount is inserted before any mounts below it, so that it does not hide them.
            let place = specification.mounts.firstIndex { $0.destination.hasPrefix(path + "/") }
            specification.mounts.insert(
                .init(destination: path, type: mount.type ?? "", source: mount.hostPath, options: mount.options ?? []),
                at: place ?? specification.mounts.endIndex
            )
        }
        for hook in self.hooks ?? [] {
            guard Self.hookNames.contains(hook.hookName) else {
                throw RuntimeError(.invalidArgument, "CDI device injection failed: unknown hook \(hook.hookName)")
            }
            let added = OCISpecification.Hook(path: hook.path, args: hook.args, env: hook.env, timeout: hook.timeout)
            specification.hooks = (specification.hooks ?? [:]).merging([hook.hookName: [added]], uniquingKeysWith: +)
        }
        let groups = specification.process.user.additionalGids ?? []
        let added = (self.additionalGids ?? []).filter { $0 != 0 && !groups.contains($0) }
        if !added.isEmpty { specification.process.user.additionalGids = groups + added }
    }

    private static func add(_ node: Node, to specification: inout OCISpecification) throws {
        let hostPath = node.hostPath ?? node.path
        let host = DeviceNode(path: hostPath)?.specification
        guard let type = node.type ?? host?.type, let major = node.major ?? host?.major else {
            throw RuntimeError(.invalidArgument, "CDI device injection failed: \(hostPath) is no device node")
        }
        let minor = node.major == nil ? host?.minor ?? 0 : node.minor ?? 0
        let user = specification.process.user
        specification.linux.devices.removeAll { $0.path == node.path }
        specification.linux.devices.append(
            OCISpecification.Device(
                path: node.path,
                type: type,
                major: major,
                minor: minor,
                fileMode: node.fileMode ?? host?.fileMode,
                uid: node.uid ?? user.uid,
                gid: node.gid ?? user.gid
            )
        )
        specification.linux.resources.devices?.append(
            .init(allow: true, type: type, major: major, minor: minor, access: node.permissions ?? "rwm")
        )
    }
}
