internal import Linux

/// The namespaces, files and mounts that a pod's containers share. Its calls block.
struct SandboxNamespaces: Sendable {
    let context: RuntimeContext

    /// Creates the namespaces, files and mounts, and pins the namespaces to files.
    func make(for record: SandboxRecord) throws {
        let config = record.config
        let files = self.context.paths.files(of: record)
        var pin = NamespacePin(paths: [:], identities: record.identities)
        let wanted: [(NamespacePin.Kind, String?)] = [
            (.network, files.network), (.ipc, files.ipc), (.uts, files.uts), (.user, files.users),
        ]
        for (kind, path) in wanted {
            guard let path else { continue }
            try Files.write([], to: path, mode: 0o644)
            pin.paths[kind] = path
        }
        if files.uts != nil { pin.hostname = files.hostname }
        pin.parameters = try PodParameters.make(config)
        if !pin.paths.isEmpty {
            do {
                try self.context.system.pin(pin)
            } catch {
                guard error.call != "sysctl" else { throw RuntimeError(.invalidArgument, "\(error)") }
                throw error
            }
        }
        try self.holdProcesses(record.id, files)
        try self.writeFiles(files, config)
        if let root = record.identities?.root {
            for path in [files.hostsFile, files.hostnameFile, files.resolverFile].compactMap({ $0 }) {
                try Files.setOwner(path, user: root.user, group: root.group)
            }
        }
    }

    /// Kills the holder of the PID namespace, and unmounts the mounts in the sandbox's directory.
    func release(_ id: String) {
        self.releaseProcesses(id)
        for name in ["shm", "ipc", "uts", "pid", "user"] {
            try? self.context.system.unmount("\(self.context.paths.sandbox(id))/\(name)")
        }
    }

    /// True if the sandbox's namespaces still exist. A reboot destroys them.
    func isPinned(_ record: SandboxRecord) -> Bool {
        let files = self.context.paths.files(of: record)
        guard let path = files.network ?? files.ipc else { return Files.exists(self.context.paths.sandbox(record.id)) }
        return (try? self.context.system.usage(ofFileSystemAt: path))?.type == FileSystemUsage.namespaceHandle
    }

    private func writeFiles(_ files: SandboxFiles, _ config: CRI.PodSandboxConfig) throws {
        if let path = files.hostsFile {
            let own = Array("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n".utf8)
            let host = files.network == nil ? try? Files.read("/etc/hosts") : nil
            try Files.write(host ?? own, to: path)
        }
        if let path = files.hostnameFile { try Files.write(Array("\(files.hostname)\n".utf8), to: path) }
        if let path = files.resolverFile {
            let dns = config.dnsConfig
            var lines = dns.servers.map { "nameserver \($0)" }
            if !dns.searches.isEmpty { lines.insert("search \(dns.searches.joined(separator: " "))", at: 0) }
            if !dns.options.isEmpty { lines.append("options \(dns.options.joined(separator: " "))") }
            let own = lines.map { $0 + "\n" }.joined()
            let bytes = lines.isEmpty ? (try? Files.read("/etc/resolv.conf")) ?? [] : Array(own.utf8)
            try Files.write(bytes, to: path)
        }
        if files.ipc != nil, let path = files.sharedMemory {
            try Files.makeDirectories(path)
            try self.context.system.mount(
                Mount(
                    source: "shm",
                    target: path,
                    type: "tmpfs",
                    flags: [.noSetUserID, .noDevices, .noExecution],
                    data: "mode=1777,size=65536k"
                )
            )
        }
    }

    // MARK: a shared PID namespace, held by a process of the shim's program

    /// Starts the holder in the sandbox's directory, in the pod's other namespaces. Blocks.
    private func holdProcesses(_ id: String, _ files: SandboxFiles) throws {
        guard files.processes != nil else { return }
        let others = [files.users, files.network, files.ipc, files.uts].compactMap { $0 }.joined(separator: ":")
        let child = Child(
            path: try self.context.configuration.findShim(),
            arguments: ["-id", id, "-join", others, "hold"],
            directory: self.context.paths.sandbox(id)
        )
        let failure = "no PID namespace for sandbox \(id)"
        guard try ShimCommand.run(child, failure: failure) == Array("ready".utf8) else {
            throw RuntimeError(.internal, "\(failure): its init process has exited")
        }
    }

    /// Returns the sandbox's holder process if it has one that is alive. The process's PID namespace is checked,
    /// because the PID may have been reused.
    func holder(of id: String) -> (pid: Int32, handle: ProcessHandle)? {
        let directory = self.context.paths.sandbox(id)
        guard let pid = Files.line(directory + "/holder.pid").flatMap({ Int32($0) }),
            let handle = try? ProcessHandle(pid: pid),
            let wanted = Files.identity(of: directory + "/pid"), let found = Files.identity(of: "/proc/\(pid)/ns/pid"),
            wanted == found
        else { return nil }
        return (pid, handle)
    }

    /// Ends the holder, and with it what still runs in the namespace. Blocks.
    private func releaseProcesses(_ id: String) {
        guard let holder = self.holder(of: id) else { return }
        try? holder.handle.signal(Signal.kill)
        _ = try? holder.handle.waitForExit(milliseconds: 10_000)
    }
}
