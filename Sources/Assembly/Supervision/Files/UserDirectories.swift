internal import Linux

/// The user's directories by the XDG base directory specification. Each is nil if neither its variable nor HOME is set.
package enum UserDirectories {
    package static var home: String? { Self.directory("HOME") }
    package static var data: String? { Self.directory("XDG_DATA_HOME") ?? Self.home.map { $0 + "/.local/share" } }
    package static var configuration: String? { Self.directory("XDG_CONFIG_HOME") ?? Self.home.map { $0 + "/.config" } }
    package static var cache: String? { Self.directory("XDG_CACHE_HOME") ?? Self.home.map { $0 + "/.cache" } }

    /// Returns Martlet's folder in one of these directories.
    package static func own(in directory: String) -> String { directory + "/martlet" }

    private static func directory(_ variable: String) -> String? {
        CurrentProcess.environment(variable).flatMap { $0.hasPrefix("/") ? $0 : nil }
    }
}
