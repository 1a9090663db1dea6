package import Linux

extension Files {
    /// False if a directory lies on a file system that is mounted with `noexec`, or would if it were made.
    package static func allowsPrograms(at directory: String) -> Bool {
        (try? MountFlags.locked(on: Self.nearestExisting(directory)))?.contains(.noExecution) != true
    }
}
