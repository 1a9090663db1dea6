internal import Core
internal import Linux

/// Logs in to an iSCSI target and out of it, with open-iscsi's `iscsiadm`. Both are idempotent.
struct ISCSIInitiator: Sendable {
    /// The exit statuses of iscsiadm(8) for what exists already, and for what does not.
    private static let exists: Set<Int32> = [15]
    private static let absent: Set<Int32> = [2, 21]
    /// The exit status for an interface whose record cannot be read.
    private static let noInterface: Set<Int32> = [6]
    /// The settings that are taken from the volume's Secret, whose keys have the same names.
    private static let chapKeys = ["username", "password", "username_in", "password_in"].map {
        "node.session.auth.\($0)"
    }

    let session: ISCSIDisk.Session

    private var interface: [String] { ["-m", "iface", "-I", self.session.interface] }
    private var node: [String] {
        ["-m", "node", "-p", self.session.portal, "-T", self.session.iqn, "-I", self.session.interface]
    }

    /// The target's name is known, so there is no discovery, which would leave records of other targets behind.
    /// - Parameter chap: the data of the volume's Secret; nil for no authentication.
    func logIn(as initiator: String?, chap: [String: [UInt8]]?) async throws {
        if let initiator, !initiator.isEmpty {
            if try await !self.hasInterface() {
                try await self.run(self.interface + ["-o", "new"])
            }
            // This fails while a session uses the interface, which then has the name already.
            try await self.run(self.interface + Self.update("iface.initiatorname", initiator), tolerating: Self.exists)
        }
        if try await !self.run(self.node, tolerating: Self.absent) { try await self.run(self.node + ["-o", "new"]) }
        // After a reboot, the volume's pod may run on another node.
        var settings = [("node.startup", "manual"), ("node.session.auth.authmethod", chap == nil ? "None" : "CHAP")]
        for key in Self.chapKeys {
            if let value = chap?[key], !value.isEmpty { settings.append((key, String(decoding: value, as: UTF8.self))) }
        }
        for (key, value) in settings { try await self.run(self.node + Self.update(key, value)) }
        try await self.run(self.node + ["--login"], tolerating: Self.exists)
        // A session that was there before does not know the target's newer logical units.
        try await self.run(self.node + ["--rescan"])
    }

    /// Ends the session, and deletes its records with the credentials in them.
    func logOut() async throws {
        // Without the program or the interface there was no login.
        guard Program("iscsiadm") != nil, try await self.hasInterface() else { return }
        try await self.run(self.node + ["--logout"], tolerating: Self.absent)
        try await self.run(self.node + ["-o", "delete"], tolerating: Self.absent)
        guard self.session.interface.hasPrefix(self.session.portal + ":") else { return }
        try await self.run(self.interface + ["-o", "delete"], tolerating: Self.exists)
    }

    private func hasInterface() async throws -> Bool {
        // The default interface is built in.
        if self.session.interface == "default" { return true }
        return try await self.run(self.interface, tolerating: Self.noInterface)
    }

    private static func update(_ key: String, _ value: String) -> [String] { ["-o", "update", "-n", key, "-v", value] }

    /// - Returns: false if the program has ended with one of the tolerated statuses.
    @discardableResult private func run(_ arguments: [String], tolerating statuses: Set<Int32> = []) async throws
        -> Bool
    {
        do {
            try await MountPrograms.program("iscsiadm").run(arguments)
            return true
        } catch let error as ProgramError where statuses.contains(error.status) {
            return false
        }
    }
}
