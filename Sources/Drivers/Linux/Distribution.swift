/// A family of Linux distributions that share a package manager, by its `ID` in os-release(5).
package enum Distribution: String, Sendable {
    case debian, fedora, suse, alpine, arch

    /// This machine's; nil if it is of another family.
    package static var current: Distribution? {
        (Files.line("/etc/os-release") ?? Files.line("/usr/lib/os-release")).flatMap(Distribution.init(osRelease:))
    }

    /// Reads `ID` and `ID_LIKE` from the text of an os-release file.
    package init?(osRelease: String) {
        let fields = osRelease.split(separator: "\n").filter { $0.hasPrefix("ID=") || $0.hasPrefix("ID_LIKE=") }
        let words = fields.flatMap { $0.utf8.split(whereSeparator: "=\"' ".utf8.contains) }
        let relatives: [String: Distribution] = ["ubuntu": .debian, "rhel": .fedora]
        let names = words.map { String(decoding: $0, as: UTF8.self) }
        guard let found = names.compactMap({ Distribution(rawValue: $0) ?? relatives[$0] }).first else { return nil }
        self = found
    }

    /// The command that installs the packages which follow it.
    package var installCommand: String {
        switch self {
        case .debian: "apt install"
        case .fedora: "dnf install"
        case .suse: "zypper install"
        case .alpine: "apk add"
        case .arch: "pacman -S"
        }
    }
}
