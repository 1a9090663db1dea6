package import Foundation

/// The places of the files that tests read and run. They are found at run time, because the compiled tests may come
/// from the build of another clone.
package enum Repository {
    /// The nearest directory with a manifest, from the working directory upwards.
    package static let root: URL = {
        var folder = URL(filePath: FileManager.default.currentDirectoryPath, directoryHint: .isDirectory)
        while !FileManager.default.fileExists(atPath: folder.appending(path: "Package.swift").path) {
            precondition(folder.path != "/", "The tests must run within the repository.")
            folder.deleteLastPathComponent()
        }
        return folder
    }()

    /// The directory of the build that these tests are part of, which also has the programs.
    package static let build = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()

    /// The path of one of Martlet's own programs, as it was built with these tests.
    package static func program(_ name: String) -> String { Self.build.appending(path: name).path }

    /// The absolute path of a file, given its path from the root.
    package static func path(_ path: String) -> String { Self.root.appending(path: path).path }
}
