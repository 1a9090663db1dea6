internal import Linux

/// The shim's program and its commands. There is one instance per process.
package struct ShimProgram {
    private let words: [String]

    /// Creates the program from its command line, without the program's name.
    package init(arguments: [String]) { self.words = arguments }

    /// Runs to the end; the result is the exit status. Serving a pod happens in a child, which does not return.
    package func run() -> Int32 {
        Self.protectFromOOMKiller()
        do throws(TaskError) {
            let arguments = try ShimArguments(self.words)
            switch arguments.command {
            case .start: try Self.start(arguments)
            case .delete: Self.delete(arguments)
            case .log: try LogCopier.start(arguments.log)
            case .hold: try ProcessHolder.start(arguments)
            case .held: try ProcessHolder.hold()
            case .info:
                let input = (try? Files.read("/dev/stdin", upTo: 1 << 20)) ?? []
                StandardStream.write(try ShimDescription.make(input).protobuf(), to: 1)
            case .version: Self.say("containerd-shim-martlet-v1\n", to: 1)
            }
            return 0
        } catch {
            Self.say("containerd-shim-martlet-v1: \(error.message)\n", to: 2)
            return 1
        }
    }

    /// Does nothing until nobody reads the standard output any more. Under the name `kubelet`, the program only shows
    /// its command line to tools that look for that process.
    package static func standInForKubelet() -> Int32 {
        var poller = Poller()
        let output = Descriptor(takingOwnership: 1)
        _ = poller.add(output, for: [])
        while (try? poller.wait()) == 0 {}
        withExtendedLifetime(output) {}
        return 0
    }

    /// If the runtime has any protection from the OOM killer, takes the score of containerd's shims. That is below
    /// every pod's score, whereas the runtime, which can be restarted, may have a higher one.
    private static func protectFromOOMKiller() {
        if let score = OOMAdjustment.current, score < 0 { OOMAdjustment.current = -998 }
    }

    private static func say(_ text: String, to number: Int32) { StandardStream.write(Array(text.utf8), to: number) }

    // MARK: start

    private static func start(_ arguments: ShimArguments) throws(TaskError) {
        let configuration = try? Files.read("config.json", upTo: 16 << 20)
        let group = configuration.flatMap { BundleConfiguration.sandboxID(in: $0) } ?? arguments.id
        let address = SocketAddress(
            directory: CurrentProcess.environment(SocketAddress.directoryVariable),
            instance: arguments.address,
            namespace: arguments.namespace,
            group: group
        )
        do throws(SyscallError) {
            // The address is written first, so that no shim runs that cannot be found and stopped.
            try Files.replace("address", with: Array(address.url.utf8), mode: 0o600, durable: false)
            if (try? UnixSocket.connect(to: address.path)) == nil {
                try Files.makeDirectories(Files.parent(address.path), mode: 0o711)
                // Nothing is listening, so an existing socket was left by a shim that died.
                try Files.remove(address.path)
                let listener = try UnixSocket.listen(at: address.path)
                guard let pid = try CurrentProcess.fork() else {
                    CurrentProcess.exit(Self.serve(listener, address: address, namespace: arguments.namespace))
                }
                try Self.record(pid)
            }
        } catch {
            throw TaskError(.failedPrecondition, error.description)
        }
        Self.say(address.url, to: 1)
    }

    /// Writes the shim's PID file, and kills the shim if that fails.
    private static func record(_ pid: Int32) throws(SyscallError) {
        do throws(SyscallError) {
            try Files.replace("shim.pid", with: Array("\(pid)".utf8), mode: 0o600, durable: false)
        } catch {
            try LinuxSystemCalls().kill(pid: pid, signal: Signal.kill)
            throw error
        }
    }

    /// Serves the pod until shut down; runs in the child of `start`.
    private static func serve(_ listener: Descriptor, address: SocketAddress, namespace: String) -> Int32 {
        CurrentProcess.leaveSession()
        CurrentProcess.setName("martlet-shim")
        Signal.ignoreBrokenPipes()
        do throws(SyscallError) {
            // The caller reads stdout until EOF, so this process must not keep it open.
            CurrentProcess.redirectStandard(to: try Descriptor(path: "/dev/null", .readWrite))
            let server = try ShimServer(
                listener: listener,
                namespace: namespace,
                eventAddress: CurrentProcess.environment(EventPublisher.addressVariable)
            )
            try server.run()
            try Files.remove(address.path)
            return 0
        } catch {
            return 1
        }
    }

    // MARK: delete

    /// Cleans up after a dead shim: kills the container, unmounts its root, and reports it as killed.
    private static func delete(_ arguments: ShimArguments) {
        let bundle = arguments.bundle.isEmpty ? CurrentProcess.directory ?? "." : arguments.bundle
        if let runtime = OCIRuntime(recordIn: bundle) {
            let child = runtime.call(["delete", "--force", arguments.id], bundle: bundle)
            if let pid = try? child.start() { _ = try? Child.wait(pid: pid) }
        }
        try? LinuxSystemCalls().unmount(bundle + "/rootfs")
        let response = ShimTask.DeleteResponse {
            $0.exitStatus = 128 + UInt32(Signal.kill)
            $0.exitedAt = Google.Timestamp(nanoseconds: CurrentProcess.wallClock)
        }
        StandardStream.write(response.protobuf(), to: 1)
    }
}

extension ShimProgram {
    /// The shim's `-info` response for containerd 2: its name and the OCI runtime's features.
    private enum ShimDescription {
        static let name = "io.containerd.martlet.v1"
        /// The OCI runtime's own JSON.
        private static let featuresType = "types.containerd.io/opencontainers/runtime-spec/1/features/Features"

        /// - Parameter input: the options from containerd's configuration, as they come with a container's creation.
        static func make(_ input: [UInt8]) throws(TaskError) -> ContainerdTypes.RuntimeInfo {
            guard let options = try? Google.AnyValue(protobuf: input) else {
                throw TaskError(.invalidArgument, "standard input holds no options")
            }
            let runtime = try OCIRuntime(try ShimOptions(options), namespace: "")
            let outcome = try? Child(path: runtime.program, arguments: ["features"]).run(silenceMilliseconds: 5_000)
            return ContainerdTypes.RuntimeInfo {
                $0.name = Self.name
                $0.version = ContainerdTypes.RuntimeVersion { $0.version = "0.1.0" }
                if !options.typeUrl.isEmpty { $0.options = options }
                // Older OCI runtimes have no `features` command.
                guard let outcome, outcome.status == 0 else { return }
                $0.features = Google.AnyValue {
                    $0.typeUrl = Self.featuresType
                    $0.value = outcome.output
                }
            }
        }
    }
}
