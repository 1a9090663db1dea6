internal import Linux

extension Descriptor {
    /// Opens the file that the user has named as a copy's destination. It is the only one that is opened by its path.
    static func destination(_ path: String, mode: UInt32) throws -> Descriptor {
        try Descriptor(path: path, [.writeOnly, .create, .truncate], mode: mode)
    }
}
