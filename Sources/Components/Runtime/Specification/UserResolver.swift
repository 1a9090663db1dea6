/// Resolves a container's user and groups from the CRI request, the image config, and the image's `passwd` and `group`.
struct UserResolver {
    private let passwd: AccountFile
    private let group: AccountFile

    /// - Parameter layers: the image's layers as directories, lowest first.
    init(layers: [String]) async throws {
        self.passwd = try await AccountFile.read("etc/passwd", in: layers)
        self.group = try await AccountFile.read("etc/group", in: layers)
    }

    private struct Account {
        var name: String
        var user: UInt32
        var group: UInt32
        var isListed = false
    }

    /// Resolves the user. CRI's user (an ID or a name) overrides the image's (`user[:group]`); the default is root.
    func resolve(_ context: CRI.LinuxContainerSecurityContext, imageUser: String) throws -> ProcessUser {
        guard context.hasRunAsUser || !context.runAsUsername.isEmpty || !context.hasRunAsGroup else {
            throw RuntimeError(.invalidArgument, "run_as_group is set without run_as_user or run_as_username")
        }
        var wanted = ImageUser(imageUser)
        if context.hasRunAsUser {
            wanted.user = .number(context.runAsUser.value)
            wanted.group = nil
        } else if !context.runAsUsername.isEmpty {
            wanted.user = ImageUser.Identity(context.runAsUsername)
            wanted.group = nil
        }
        let account = try self.account(wanted.user)
        var group = account.group
        if context.hasRunAsGroup {
            group = UInt32(truncatingIfNeeded: context.runAsGroup.value)
        } else if let wantedGroup = wanted.group {
            group = try self.groupNumber(wantedGroup)
        }
        var additional = context.supplementalGroups.map { UInt32(truncatingIfNeeded: $0) }
        if context.supplementalGroupsPolicy != .strict { additional += self.groups(ofMember: account.name) }
        // The primary group is also a supplementary one, or a process could drop it and escape rules that deny it.
        let unique = Set(additional + [group]).sorted()
        return ProcessUser(user: account.user, group: group, additionalGroups: unique, hasAccount: account.isListed)
    }

    private func account(_ wanted: ImageUser.Identity?) throws -> Account {
        let entries = self.passwd.lines.compactMap { fields -> Account? in
            guard fields.count >= 4, let user = UInt32(fields[2]), let group = UInt32(fields[3]) else { return nil }
            return Account(name: fields[0], user: user, group: group, isListed: true)
        }
        switch wanted {
        case nil: return entries.first { $0.user == 0 } ?? Account(name: "root", user: 0, group: 0)
        case .number(let given)?:
            let number = try Self.id(given, of: "uid")
            return entries.first { $0.user == number } ?? Account(name: "", user: number, group: 0)
        case .name(let name)?:
            guard let found = entries.first(where: { $0.name == name }) else {
                throw RuntimeError(.invalidArgument, "user \(name) is not in the image's passwd file")
            }
            return found
        }
    }

    private func groupNumber(_ wanted: ImageUser.Identity) throws -> UInt32 {
        switch wanted {
        case .number(let given): return try Self.id(given, of: "gid")
        case .name(let name):
            let found = self.group.lines.first { $0.count >= 3 && $0[0] == name }
            guard let number = found.flatMap({ UInt32($0[2]) }) else {
                throw RuntimeError(.invalidArgument, "group \(name) is not in the image's group file")
            }
            return number
        }
    }

    /// Refuses the IDs that containerd does. Larger ones could wrap around to root, or mean "unchanged" to the kernel.
    private static func id(_ number: Int64, of kind: String) throws -> UInt32 {
        guard (0...Int64(Int32.max)).contains(number) else {
            throw RuntimeError(.invalidArgument, "invalid USER value \"\(number)\": \(kind) out of range")
        }
        return UInt32(number)
    }

    private func groups(ofMember name: String) -> [UInt32] {
        guard !name.isEmpty else { return [] }
        return self.group.lines.compactMap { fields in
            guard fields.count >= 4, fields[3].split(separator: ",").contains(where: { $0 == name }) else { return nil }
            return UInt32(fields[2])
        }
    }
}
