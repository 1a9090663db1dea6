internal import Linux

/// A run of a program in namespaces of its own, whose end removes all processes, mounts and links that were made in
/// them.
struct IsolatedRun {
    /// The address of the only network interface.
    static let address = "192.0.2.1"

    /// The kubelet and containerd write to fixed paths, and the kubelet would change the machine's kernel settings. The
    /// shell stays as the first process, to reap those that lose their parent.
    private static let script = """
        set -e
        trap : INT
        export PATH="$PATH:/usr/sbin:/sbin"
        for path in /run /var/lib /var/log; do mount -t tmpfs -o mode=755 tmpfs $path; done
        # On a real node the bundled programs lie on a disk. From memory, crun would copy itself at each call.
        mkdir "$TMPDIR/bundle" /var/lib/martlet-bundle
        mount --bind "$TMPDIR/bundle" /var/lib/martlet-bundle
        for name in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops \
        kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
            cat /proc/sys/$name > /run/${name##*/}
            mount --bind /run/${name##*/} /proc/sys/$name
        done
        ip link set lo up
        ip link add eth0 up type bridge
        ip address add \(Self.address)/24 dev eth0
        ip route add default via 192.0.2.2
        "$@" >&2
        exit
        """

    /// The run in which this process is.
    static var current: IsolatedRun { IsolatedRun(directory: CurrentProcess.temporaryDirectory) }

    /// The run's temporary directory, on the machine's disk.
    let directory: String

    /// The file in which the run leaves its readings.
    var results: String { self.directory + "/results" }
    /// A cgroup that exists during the run.
    var cgroup: String { "/\(self.directory.split(separator: "/").last ?? "martlet-node")" }
    /// A directory in memory, where real nodes keep their state too.
    var stateDirectory: String { "/run" + self.cgroup }

    /// The anonymous memory of all processes in the current run but the benchmark's own. Shared pages count once.
    static func anonymousBytes() -> Int {
        ProcessMeter.find([]).filter { $0 != 1 && $0 != CurrentProcess.id }
            .reduce(0) { $0 + ProcessMeter(pid: $1).proportionalAnonymousBytes() }
    }

    /// Runs this program with its present arguments and further ones. Blocks until it ends, and throws if it failed.
    func repeatCommand(adding arguments: [String]) throws {
        try self.run([MeasuredProgram.ownPath] + CommandLine.arguments.dropFirst() + arguments)
    }

    /// Runs a script in the same way. It becomes the first process, so that it can tell its own from all others.
    /// - Parameter variables: further variables of its environment, as `NAME=VALUE`.
    func run(script path: String, variables: [String]) throws {
        try self.run(["exec", "env", "RESULTS=\(self.results)"] + variables + [path])
    }

    private func run(_ command: [String]) throws {
        for directory in try self.cgroupDirectories() { try Files.makeDirectories(directory) }
        let prefix = [
            "TMPDIR=\(self.directory)", "unshare", "--mount", "--net", "--pid", "--uts", "--ipc", "--fork",
            "--mount-proc", "--kill-child", "sh", "-c", Self.script, "sh",
        ]
        let child = Child(
            path: "/usr/bin/env",
            arguments: prefix + command,
            environment: CurrentProcess.environment,
            standard: (nil, nil, try Descriptor(duplicating: 1))
        )
        let status = try Child.wait(pid: child.start())
        guard status == 0 else { throw BenchError(message: "it ended with status \(status)") }
    }

    /// Removes what outlasts the namespaces.
    func remove() throws {
        try Files.removeTree(self.directory)
        for directory in try self.cgroupDirectories() { try LinuxSystemCalls().removeCgroup(directory) }
    }

    private func cgroupDirectories() throws -> [String] {
        try LinuxSystemCalls().mountTable().entries(below: "/sys/fs").filter { $0.type.hasPrefix("cgroup") }
            .map { $0.target + self.cgroup }
    }
}

extension IsolatedRun {
    /// Prepares a new run.
    init() throws { self.init(directory: try ServerProcess.makeDirectory(for: "node", mode: 0o711)) }
}
