internal import Linux

/// The user's directories, as far as the variables of the XDG base directory specification name them.
enum UserDirectories {
    static var home: String? { Self.directory("HOME") }
    static var data: String? { Self.directory("XDG_DATA_HOME") }
    static var configuration: String? { Self.directory("XDG_CONFIG_HOME") }

    private static func directory(_ variable: String) -> String? {
        CurrentProcess.environment(variable).flatMap { $0.hasPrefix("/") ? $0 : nil }
    }
}
