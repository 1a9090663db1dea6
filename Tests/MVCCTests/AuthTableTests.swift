import MVCC
import Testing

@Suite struct AuthTableTests {
    private func makeTable(_ changes: [AuthChange]) throws -> AuthTable {
        var table = AuthTable()
        for change in changes { _ = try table.apply(change) }
        return table
    }

    private func addUser(_ name: String) -> AuthChange {
        .addUser(name: name, passwordHash: [1], hasNoPassword: false)
    }

    private func grant(
        _ role: String,
        _ kind: AuthPermission.Kind,
        _ key: String,
        _ end: String = ""
    ) -> AuthChange {
        .grantPermission(role: role, AuthPermission(kind, key: Array(key.utf8), rangeEnd: Array(end.utf8)))
    }

    private func range(_ key: String, _ end: String = "") -> KeyRange {
        KeyRange(key: Array(key.utf8), rangeEnd: Array(end.utf8))
    }

    /// Root, authentication enabled, and a user with the permissions.
    private func makeEnabled(_ permissions: [AuthChange]) throws -> AuthTable {
        let root = [self.addUser("root"), .grantRole(user: "root", role: "root")]
        let user = [self.addUser("u"), .addRole("r"), .grantRole(user: "u", role: "r")]
        return try self.makeTable(root + user + permissions + [.enable])
    }

    private func denial(_ body: () throws(AuthError) -> Void) -> AuthError? {
        do {
            try body()
            return nil
        } catch {
            return error
        }
    }

    @Test func everyChangeMakesARevision() throws {
        var table = AuthTable()
        #expect(table.revision == 1)
        _ = try table.apply(self.addUser("root"))
        _ = try table.apply(.grantRole(user: "root", role: "root"))
        #expect(table.revision == 3)
        #expect(try table.apply(.grantRole(user: "root", role: "root")).isEmpty, "granted already")
        #expect(table.revision == 3)
        _ = try table.apply(.enable)
        #expect(table.revision == 3, "enabling changes no permission")
        #expect(table.isEnabled)
        _ = try table.apply(.disable)
        #expect(table.revision == 4)
        #expect(try table.apply(.disable).isEmpty)
    }

    @Test func refusesWhatMakesNoSense() throws {
        var table = AuthTable()
        #expect(throws: AuthError.rootUserMissing) { try table.apply(.enable) }
        _ = try table.apply(self.addUser("root"))
        #expect(throws: AuthError.rootRoleMissing) { try table.apply(.enable) }
        #expect(throws: AuthError.userExists) { try table.apply(self.addUser("root")) }
        #expect(throws: AuthError.userEmpty) { try table.apply(self.addUser("")) }
        #expect(throws: AuthError.invalidManagement) {
            try table.apply(self.addUser(String(repeating: "n", count: 501)))
        }
        #expect(throws: AuthError.roleEmpty) { try table.apply(.addRole("")) }
        #expect(throws: AuthError.roleNotFound) { try table.apply(.grantRole(user: "root", role: "r")) }
        #expect(throws: AuthError.userNotFound) { try table.apply(.deleteUser("u")) }
        #expect(throws: AuthError.roleNotGranted) { try table.apply(.revokeRole(user: "root", role: "root")) }
        _ = try table.apply(.addRole("r"))
        #expect(throws: AuthError.roleExists) { try table.apply(.addRole("r")) }
        #expect(throws: AuthError.invalidManagement) { try table.apply(self.grant("r", .read, "b", "a")) }
        #expect(throws: AuthError.permissionNotGranted) {
            try table.apply(.revokePermission(role: "r", key: [1], rangeEnd: []))
        }
        _ = try table.apply(.grantRole(user: "root", role: "root"))
        _ = try table.apply(.enable)
        #expect(throws: AuthError.invalidManagement) { try table.apply(.deleteUser("root")) }
        #expect(throws: AuthError.invalidManagement) {
            try table.apply(.revokeRole(user: "root", role: "root"))
        }
    }

    @Test func aRoleThatIsDeletedIsTakenFromItsUsers() throws {
        var table = try self.makeTable([self.addUser("u"), .addRole("r"), .grantRole(user: "u", role: "r")])
        let records = try table.apply(.deleteRole("r"))
        #expect(table.user("u")?.roles == [])
        #expect(records.contains(.role("r", nil)))
        #expect(records.contains(.user("u", table.user("u"))))
    }

    @Test func grantingAgainChangesTheKind() throws {
        let table = try self.makeTable([
            .addRole("r"), self.grant("r", .read, "a", "b"), self.grant("r", .write, "a", "b"),
        ])
        #expect(table.role("r")?.permissions.map(\.kind) == [.write])
    }

    @Test func allowsWhatTheUnionOfRangesCovers() throws {
        let table = try self.makeEnabled([
            self.grant("r", .read, "a", "c"), self.grant("r", .readWrite, "c", "f"), self.grant("r", .read, "k"),
            self.grant("r", .write, "x", "\0"),
        ])
        let stamp = AuthStamp(user: "u", revision: table.revision)
        func mayRead(_ key: String, _ end: String = "") -> Bool {
            self.denial { () throws(AuthError) in try table.requireReading(self.range(key, end), stamp) } == nil
        }
        func mayWrite(_ key: String, _ end: String = "") -> Bool {
            self.denial { () throws(AuthError) in try table.requireWriting(self.range(key, end), stamp) } == nil
        }
        #expect(mayRead("a"))
        #expect(mayRead("a", "f"), "two ranges that touch")
        #expect(mayRead("b", "d"))
        #expect(!mayRead("a", "fa"))
        #expect(!mayRead("f"))
        #expect(mayRead("k"))
        #expect(!mayRead("k", "l"), "one key is no prefix")
        #expect(!mayRead("ka"))
        #expect(!mayRead("a", "\0"))
        #expect(mayWrite("c", "f"))
        #expect(!mayWrite("b", "d"))
        #expect(mayWrite("x", "\0"))
        #expect(mayWrite("xyz"))
        #expect(!mayRead("xyz"), "writing is not reading")
        #expect(!mayWrite("w", "\0"))
    }

    @Test func rootMayDoEverythingAndOthersNothing() throws {
        let table = try self.makeEnabled([])
        let all = self.range("\0", "\0")
        let root = AuthStamp(user: "root", revision: table.revision)
        try table.requireReading(all, root)
        try table.requireRoot("root")
        #expect(throws: AuthError.permissionDenied) { try table.requireRoot("u") }
        #expect(throws: AuthError.userEmpty) { try table.requireRoot(nil) }
        #expect(throws: AuthError.userEmpty) { try table.requireReading(all, nil) }
        let old = AuthStamp(user: "root", revision: table.revision - 1)
        #expect(throws: AuthError.oldRevision) { try table.requireReading(all, old) }
        let stranger = AuthStamp(user: "nobody", revision: table.revision)
        #expect(throws: AuthError.permissionDenied) { try table.requireReading(all, stranger) }
    }

    @Test func withoutAuthenticationAllIsAllowed() throws {
        let table = try self.makeTable([self.addUser("u")])
        try table.requireReading(self.range("\0", "\0"), nil)
        try table.requireRoot(nil)
    }
}
