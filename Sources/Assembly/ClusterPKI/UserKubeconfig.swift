internal import Core
internal import Documents
internal import Glibc
package import Identity
internal import KubernetesClient
internal import Linux
package import NodeConfiguration
package import NodeState
package import Reporting
internal import Settings
internal import StateFiles

/// The kubeconfig of a person who runs `martlet`, to which the cluster is added as a context such as `martlet-local`.
///
/// The file is edited as a generic document, which preserves its entries for other clusters. It is written with its
/// user's permissions, which preserves its owner. The data directory lists the edited files for `martlet reset`.
package struct UserKubeconfig: Equatable, Sendable {
    private static let lists = ["clusters", "contexts", "users"]
    /// The number of attempts to lock the file's directory, which are 10 ms apart.
    private static let lockAttempts = 3000

    package var path: String
    var user: uid_t
    var group: gid_t
    /// The name of the context, of its cluster and of its user.
    package var context =
        NamedClusterRecord.current?.context ?? (PrivateNetwork.isInUse ? "martlet-rootless" : "martlet-local")

    /// The file that kubectl reads for the user who runs this program, also through sudo; nil for a service, which has
    /// no home directory.
    package static var invoking: UserKubeconfig? {
        let sudoer = Self.sudoer
        let home = sudoer?.home ?? CurrentProcess.environment("HOME")?.nonEmpty
        let named = CurrentProcess.environment("KUBECONFIG")?.split(separator: ":").first.map(String.init)
        guard let path = named ?? home.map({ "\($0)/.kube/config" }) else { return nil }
        // A container gets the directory from its host, whose user must be able to read the file.
        let mounted = CurrentProcess.environment("container") == nil ? nil : try? FileStatus(Files.parent(path))
        return UserKubeconfig(
            path: Files.absolute(path),
            user: sudoer?.user ?? mounted?.user ?? getuid(),
            group: sudoer?.group ?? mounted?.group ?? getgid()
        )
    }

    /// The user who has called sudo; nil if nobody has.
    package static var sudoer: (user: UInt32, group: UInt32, home: String)? {
        guard let user = CurrentProcess.environment("SUDO_UID").flatMap({ uid_t($0) }) else { return nil }
        if let entry = getpwuid(user)?.pointee { return (user, entry.pw_gid, String(cString: entry.pw_dir)) }
        // A static program reads only /etc/passwd, and not LDAP and the like.
        let outcome = try? Program("getent")?.child(["passwd", "\(user)"]).run(silenceMilliseconds: 10_000)
        let fields = String(decoding: outcome?.output ?? [], as: UTF8.self).split(
            separator: ":",
            omittingEmptySubsequences: false
        )
        guard fields.count == 7, let group = gid_t(fields[3]) else { return nil }
        return (user, group, String(fields[5]))
    }

    /// The files that have the context of the cluster with this layout.
    package static func all(in layout: ClusterLayout) -> [UserKubeconfig] {
        layout.userKubeconfigs.readOrEmpty().map { UserKubeconfig(path: $0.path, user: $0.user, group: $0.group) }
    }

    /// True if users get the context automatically. It is false on a worker, and if the administrator's kubeconfig has
    /// a custom path, which means that the user manages it.
    package static func isOffered(by options: ClusterOptions) -> Bool {
        !options.isWorker && options.kubeconfig == NodeSettings.defaults.kubeconfig
    }

    /// Gives the invoking user the context, if it is offered, and says how to reach the cluster. A failure is only a
    /// warning, since the cluster runs all the same.
    /// - Parameter lead: the beginning of that line.
    package static func offer(_ options: ClusterOptions, lead: String = "", on console: Console) {
        let fallback = "\(lead)export KUBECONFIG=\(options.kubeconfig)"
        guard Self.isOffered(by: options), let file = Self.invoking, !file.isAdministratorFile(of: options) else {
            return console.line(fallback)
        }
        do {
            console.line(lead + (try file.add(options)))
        } catch {
            console.line(fallback)
            console.warning("the cluster could not be added to \(file.path): \(error)")
        }
    }

    /// True if this is the file that the cluster itself writes, by whatever path.
    package func isAdministratorFile(of options: ClusterOptions) -> Bool {
        guard let own = Files.identity(of: self.path), let other = Files.identity(of: options.kubeconfig) else {
            return false
        }
        return own == other
    }

    /// Adds the administrator's credentials as the context, or renews them.
    /// - Returns: a sentence that tells the user how to reach the cluster.
    package func add(_ options: ClusterOptions) throws -> String {
        let admin = try Kubeconfig(path: options.kubeconfig)
        let advice = try self.add(admin, at: PrivateNetwork(options)?.ports.apiEndpoint)
        // The file is recorded only after the edit, so that a reset does not report a file that never had the context.
        try self.note(in: ClusterLayout(options))
        return advice
    }

    /// The same for the administrator's kubeconfig, but without a record.
    /// - Parameter endpoint: the API server's address for this user; nil for that in `admin`.
    package func add(_ admin: Kubeconfig, at endpoint: ControlPlaneEndpoint?) throws -> String {
        var own = Kubeconfig()
        own.clusters[self.context] = admin.clusters[AdministratorFile.clusterName]
        if let endpoint { own.clusters[self.context]?.server = endpoint.url }
        own.users[self.context] = admin.users[AdministratorFile.userName]
        own.contexts[self.context] = Kubeconfig.Context(cluster: self.context, user: self.context)
        let entries = try YAMLReader.value(Array(own.yaml().utf8))
        let document = try self.edit { self.adding(entries, to: $0) }
        return document["current-context"]?.string == self.context
            ? "kubectl and mctl use the context \(self.context) in \(self.path)"
            : "`kubectl config use-context \(self.context)` switches to this cluster"
    }

    /// Adds the file to those that have a cluster's context.
    package func note(in layout: ClusterLayout) throws {
        let own = KubeconfigOwner(path: self.path, user: self.user, group: self.group)
        let known = layout.userKubeconfigs.readOrEmpty()
        if !known.contains(own) { try layout.userKubeconfigs.write(known + [own]) }
    }

    /// Takes the context out again, and deletes the file if nothing else is in it.
    package func remove() throws {
        guard Files.exists(self.path) else { return }
        try self.edit(self.removingContext)
    }

    /// Returns the document with the cluster, user and context of `entries` added. A new context becomes the current
    /// one. An existing context keeps the namespace that the user chose.
    func adding(_ entries: JSONValue, to document: JSONObject) -> JSONObject {
        var result = document.isEmpty ? ["apiVersion": "v1", "kind": "Config"] : document
        let isNew = !(document["contexts"]?.array ?? []).contains(where: self.isOwn)
        for list in Self.lists where isNew || list != "contexts" {
            var items = document[list]?.array ?? []
            let index = items.firstIndex(where: self.isOwn)
            items.replaceSubrange(
                index.map { $0..<$0 + 1 } ?? items.count..<items.count,
                with: entries[list]?.array ?? []
            )
            result[list] = .array(items)
        }
        if isNew || document["current-context"]?.string?.nonEmpty == nil {
            result["current-context"] = .string(self.context)
        }
        return result
    }

    /// Returns the document without the context. No other context is made current, since it might be for production.
    func removingContext(from document: JSONObject) -> JSONObject {
        var result = document
        for list in Self.lists {
            if let items = document[list]?.array { result[list] = .array(items.filter { !self.isOwn($0) }) }
        }
        if document["current-context"]?.string == self.context { result["current-context"] = "" }
        let blanks: [JSONValue] = ["", .null, .array([]), .object(JSONObject())]
        let isBlank = result.members.allSatisfy {
            ["apiVersion", "kind"].contains($0.key) || blanks.contains($0.value)
        }
        return isBlank ? JSONObject() : result
    }

    private func isOwn(_ entry: JSONValue) -> Bool { entry["name"]?.string == self.context }

    /// Edits the file as its user, which briefly changes the effective user of the whole process. A missing file is
    /// read as an empty document, and an empty result deletes the file.
    @discardableResult
    private func edit(_ change: (JSONObject) -> JSONObject) throws -> JSONObject {
        let own = (user: geteuid(), group: getegid())
        // The saved set-user-ID and set-group-ID are unchanged, so switching back cannot fail.
        defer { _ = (seteuid(own.user), setegid(own.group)) }
        guard setegid(self.group) == 0, seteuid(self.user) == 0 else {
            throw BootstrapError(.notPermitted, "cannot act as the user \(self.user)")
        }
        // Commands for several clusters may edit the file at once. Not every file system can lock a directory.
        let directory = Files.parent(Files.realPath(self.path) ?? self.path)
        try? Files.makeDirectories(directory)
        let turn = try? Descriptor(path: directory, [.readOnly, .directory])
        defer { withExtendedLifetime(turn) {} }
        // In a directory such as /tmp, another user could keep the lock for ever.
        for _ in 0..<Self.lockAttempts {
            guard (try? turn?.lock()) == false else { break }
            usleep(10_000)
        }
        // The new file is renamed into place, which would replace a device such as /dev/null.
        var status = stat()
        guard stat(self.path, &status) != 0 || status.st_mode & S_IFMT == S_IFREG else {
            throw BootstrapError(.file, "it is not a regular file")
        }
        let value = try YAMLReader.value(Array((KeyFile.read(self.path) ?? "").utf8))
        guard let old = value == .null ? JSONObject() : value.object,
            Self.lists.allSatisfy({ (old[$0] ?? .null) == .null || old[$0]?.array != nil })
        else { throw BootstrapError(.file, "it is not a kubeconfig") }
        let new = change(old)
        guard new != old else { return new }
        if new.isEmpty, Files.kind(of: self.path) == .file {
            try Files.remove(self.path)
        } else {
            try KeyFile.update(self.path, with: YAMLWriter.text(.object(new)))
        }
        return new
    }
}

extension UserKubeconfig {
    /// Refers to a file of the user of this process.
    package init(path: String, context: String) {
        self.init(path: path, user: getuid(), group: getgid(), context: context)
    }
}
