internal import Synchronization

/// The programs and data that a released `martlet` carries, so that it needs nothing of its host but the kernel.
///
/// This type only tells where they are. `FileBundle` unpacks them, when they are first asked for. State: `Mutex`.
package enum BundledFiles {
    /// A file or directory of the bundle, by its relative path.
    package enum Part: String {
        /// Programs that come before the host's, because Martlet is tested with these versions.
        case programs = "bin"
        /// Programs for a host that lacks them. Its own fit its other software better, as its iptables does.
        case fallbackPrograms = "fallback"
        case networkPlugins = "cni"
        case iptablesExtensions = "lib/xtables"
        case authorities = "share/ca-certificates.crt"
        case timeZones = "share/zoneinfo"
    }

    /// A function that returns the bundle's directory, and fills it first if necessary.
    package typealias Unpacker = @Sendable (_ restoresLostFiles: Bool) throws -> String

    private static let unpack = Mutex<Unpacker?>(nil)
    private static let preference = Atomic(false)

    /// True if the host's programs come before the bundled ones.
    package static var prefersHostPrograms: Bool {
        get { Self.preference.load(ordering: .relaxed) }
        set { Self.preference.store(newValue, ordering: .relaxed) }
    }

    /// Sets the source of the bundle.
    package static func provide(by unpack: @escaping Unpacker) {
        Self.unpack.withLock { $0 = unpack }
    }

    /// Returns the bundle's directory; nil if this program has no bundle. The first call blocks.
    /// - Parameter restoringLostFiles: true to look for each of its files, and to unpack those that are missing.
    /// - Throws: the reason why it cannot be unpacked.
    package static func directory(restoringLostFiles: Bool = false) throws -> String? {
        try Self.unpack.withLock { try $0?(restoringLostFiles) }
    }

    /// Returns the path of a part; nil if there is no bundle, or if it cannot be unpacked.
    package static func path(_ part: Part) -> String? { (try? Self.directory()).map { "\($0)/\(part.rawValue)" } }

    /// Returns the host's directories with the bundle's counterpart, in the order in which to search them.
    package static func searchPath(_ part: Part, host: [String]) -> [String] {
        guard let bundled = Self.path(part) else { return host }
        return Self.prefersHostPrograms || part == .fallbackPrograms ? host + [bundled] : [bundled] + host
    }

    /// True if a path lies in the bundle.
    package static func contains(_ path: String) -> Bool {
        (try? Self.directory()).map { path.hasPrefix($0 + "/") } ?? false
    }
}
