/// An open file of a `Disk`; closed when its last reference goes away.
package protocol DiskFile: AnyObject, Sendable {
    /// The file size in bytes.
    func size() throws(StorageError) -> Int
    /// Up to `count` bytes from `offset` on; fewer only where the file ends.
    func read(at offset: Int, count: Int) throws(StorageError) -> [UInt8]
    /// Writes bytes; they are not durable before `sync()`.
    func write(_ bytes: [UInt8], at offset: Int) throws(StorageError)
    /// Makes the file at least this long, filled up with zeros, and reserves the space.
    func allocate(_ size: Int) throws(StorageError)
    /// Makes the written data durable. After a failure its state is unknown, and the file must not be used again.
    func sync() throws(StorageError)
    /// True if the file has been deleted since it was opened. It still takes writes, which nobody can find again.
    var isRemoved: Bool { get }
}

extension DiskFile {
    package var isRemoved: Bool { false }
}
