internal import CCrash
internal import Core
internal import Glibc
package import Linux
internal import Reporting

/// The user and group IDs that an ordinary user may give to containers (subuid(5), subgid(5)).
package struct SubordinateIDs {
    /// Images use IDs up to that of `nobody`.
    private static let countMin: UInt32 = 65_535

    private let mappers: [(program: Program, ranges: [IdentityMap.Range])]

    /// Finds those of the calling user. Throws an error that says what root has to do if there are too few.
    package init() throws {
        let account = getpwuid(getuid()).map { String(cString: $0.pointee.pw_name) }
        let name = account ?? CurrentProcess.environment("USER") ?? "\(getuid())"
        let tables = ["/etc/subuid", "/etc/subgid"].map { Files.line($0) ?? "" }
        let ranges = tables.compactMap { Self.range(of: [name, "\(getuid())"], in: $0) }
        guard ranges.count == tables.count else {
            let line = "\(name):\(Self.firstFree(in: tables)):65536"
            throw BootstrapError(
                .notPermitted,
                "a cluster without root needs 65536 subordinate IDs, which \(name) does not have: "
                    + "run `echo \(line) | sudo tee -a /etc/subuid /etc/subgid`, or start the cluster with sudo"
            )
        }
        self.mappers = [
            (try Program.required("newuidmap"), [.init(inside: 0, host: getuid(), count: 1), ranges[0]]),
            (try Program.required("newgidmap"), [.init(inside: 0, host: getgid(), count: 1), ranges[1]]),
        ]
    }

    /// Returns a user's first range that is large enough, as the IDs from 1 on.
    static func range(of owners: [String], in table: String) -> IdentityMap.Range? {
        Self.entries(in: table).first { owners.contains($0.owner) && $0.range.count >= Self.countMin }?.range
    }

    /// Returns the first ID above all ranges.
    static func firstFree(in tables: [String]) -> Int {
        tables.flatMap(Self.entries).reduce(100_000) { max($0, Int($1.range.host) + Int($1.range.count)) }
    }

    private static func entries(in table: String) -> [(owner: String, range: IdentityMap.Range)] {
        table.parts("\n").compactMap { line in
            let fields = line.parts(":")
            guard fields.count == 3, let first = UInt32(fields[1]), let count = UInt32(fields[2]) else { return nil }
            return (fields[0], IdentityMap.Range(inside: 1, host: first, count: count))
        }
    }

    /// Runs `body` in a child that may read and change all files of this user's clusters. It needs a single thread.
    /// - Throws: `ExitStatus` if the child has failed; it has then printed its error.
    package static func runAsOwner(_ body: () throws -> Void) throws {
        let ids = getuid() == 0 ? nil : try SubordinateIDs()
        let child = try DetachedProcess { parent in
            martlet_end_with_parent()
            if ids != nil { try Self.enterNamespace(mappedBy: parent) }
            try body()
        }
        try ids?.map(into: child)
        let status = try Child.wait(pid: child.pid)
        guard status == 0 else { throw ExitStatus(status) }
    }

    /// Moves this process into a new user namespace, and waits until its parent has called `map`.
    package static func enterNamespace(mappedBy parent: Descriptor) throws {
        try Self.explainingDenial { try CurrentProcess.unshare(.users) }
        try parent.sendByte()
        try parent.waitForByte()
    }

    /// Makes the user root in the namespace that a child enters, and maps the other IDs.
    package func map(into child: DetachedProcess) throws {
        try child.channel.waitForByte()
        for (program, ranges) in self.mappers {
            let numbers = ranges.flatMap { [$0.inside, $0.host, $0.count] }.map { "\($0)" }
            let outcome = try program.child(["\(child.pid)"] + numbers).run(
                silenceMilliseconds: 60_000,
                collectsErrors: true
            )
            guard outcome.status != 0 else { continue }
            let errorText = String(decoding: outcome.errors, as: UTF8.self).parts("\n").joined(separator: " ")
            throw BootstrapError(.notPermitted, "\(errorText): check that \(program.path) may run as set-user-ID root")
        }
        try child.channel.sendByte()
    }

    /// Runs a step that needs the rights of a user namespace, which distributions withhold in several ways.
    package static func explainingDenial(_ step: () throws -> Void) throws {
        do {
            try step()
        } catch let error as SyscallError where [EPERM, EACCES, ENOSPC, EINVAL].contains(error.errno) {
            guard getuid() != 0 || UserNamespace.current != nil else {
                throw BootstrapError(.notPermitted, "\(error): a container needs --privileged to have a cluster")
            }
            let switches = [
                (name: "kernel.apparmor_restrict_unprivileged_userns", off: "1", on: "0"),
                (name: "kernel.unprivileged_userns_clone", off: "0", on: "1"),
                (name: "user.max_user_namespaces", off: "0", on: "16384"),
            ]
            let cause = switches.first { Files.line("/proc/sys/" + $0.name.replacing(".", with: "/")) == $0.off }
            let remedy = cause.map { "run `sudo sysctl -w \($0.name)=\($0.on)`" } ?? "give a container --privileged"
            throw BootstrapError(
                .notPermitted,
                "a cluster without root needs user namespaces, which are restricted here (\(error)): \(remedy), "
                    + "or start the cluster with sudo"
            )
        }
    }
}
