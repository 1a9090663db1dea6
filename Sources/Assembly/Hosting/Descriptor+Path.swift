internal import Linux

extension Descriptor {
    /// False if this file was removed or replaced since it was opened, as by the former holder of its lock.
    func isStill(at path: String) -> Bool { Files.identity(of: self)?.inode == Files.identity(of: path)?.inode }
}
