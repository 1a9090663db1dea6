internal import CJail
internal import Glibc
internal import Linux

/// The confinement of a server that reads strangers' bytes: a user of its own, no capabilities, `no_new_privs`, a
/// seccomp filter, and Landlock rules that leave it the system's public files and its own directories.
package struct ServerJail {
    /// Libraries, time zones, the settings of TLS, and facts about the machine and the process.
    private static let systemPaths = [
        "/usr", "/lib", "/lib64", "/nix/store", "/proc", "/sys", "/dev/urandom", "/etc/ld.so.cache", "/etc/localtime",
        "/etc/ssl/openssl.cnf", "/etc/pki/ca-trust", "/etc/crypto-policies",
    ]
    private static let authorities = SystemAuthorities.directories + SystemAuthorities.bundles
    /// These are often links into other directories, to files that another program replaces.
    private static let linkedFiles = ["/etc/resolv.conf", "/etc/hosts"] + Self.authorities

    package let user: ServiceUser
    /// The only directories in which the server can write.
    package var directories: [String]
    /// True if it keeps `CAP_NET_BIND_SERVICE`.
    package var bindsLowPorts = false
    /// True if it may read the resolver's files. Since they get replaced, that takes all of `/etc`.
    package var resolvesNames = true
    /// The program that the process is going to execute; nil if it can execute none.
    package var program: String?

    package init(user: ServiceUser, directories: [String]) {
        self.user = user
        self.directories = directories
    }

    /// Confines this process, which must have a single thread, as far as the kernel can.
    /// - Returns: the measures that this machine does not allow, each with the reason.
    /// - Throws: `SyscallError` if the process cannot give up root.
    package func enter() throws -> [String] {
        var gaps: [String] = []
        let present = self.directories.filter(Files.exists)
        let executes = self.program != nil
        // Making a rule opens its path, which root can do where the new user cannot.
        let rules = self.makeRules()
        try require("setresuid", martlet_jail_become_user(self.user.id, self.user.group))
        let hidden = present.first { access($0, X_OK) != 0 }
        if let hidden { gaps.append("it keeps CAP_DAC_READ_SEARCH, since a directory above \(hidden) is closed to it") }
        // The resolver's files may appear there later. Without the capability, the files of others stay closed.
        if self.resolvesNames, hidden == nil, rules >= 0 { martlet_jail_allow(rules, "/run", false, false) }
        try require("capset", martlet_jail_keep_capabilities(hidden != nil, self.bindsLowPorts, executes))
        gaps.attempt("Landlock (Linux 5.19)", rules < 0 ? -rules : martlet_jail_enforce_rules(rules))
        // The filter comes last, since it forbids the system calls of the steps before it.
        gaps.attempt("seccomp", martlet_jail_filter_server_calls(executes))
        return gaps
    }

    /// Returns the descriptor of the Landlock rules, or `-errno`. A path that does not exist needs no rule.
    private func makeRules() -> Int32 {
        let rules = martlet_jail_begin_rules()
        guard rules >= 0 else { return rules }
        let linked = Self.linkedFiles.compactMap(Files.realPath).map(Files.parent).filter { $0 != "/" }
        let resolver = self.resolvesNames ? ["/etc"] + linked : []
        let certificates = ["SSL_CERT_FILE", "SSL_CERT_DIR"].flatMap {
            CurrentProcess.environment($0)?.parts(":") ?? []
        }
        let programs = self.program.map(Self.files(of:)) ?? []
        // The bundles of all versions, since a server may execute its successor.
        let bundles = (try? BundledFiles.directory()).map { [Files.parent($0)] } ?? []
        for path in [Self.systemPaths, Self.authorities, resolver, certificates, programs, bundles].joined() {
            martlet_jail_allow(rules, path, false, self.program != nil)
        }
        for path in self.directories + ["/dev/null"] { martlet_jail_allow(rules, path, true, false) }
        return rules
    }

    /// Returns a program with the places where its libraries may be: beside its directory, or among this program's.
    private static func files(of program: String) -> [String] {
        let mappings = (Files.line("/proc/self/maps") ?? "").split(separator: "\n")
        let mapped = mappings.map { String($0.drop { $0 != "/" }) }.filter { $0.contains(".so") }
        return [program, Files.parent(Files.parent(Files.realPath(program) ?? program)) + "/lib"] + mapped.distinct
    }
}
