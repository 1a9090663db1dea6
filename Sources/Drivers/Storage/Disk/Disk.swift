/// A directory of files with the operations that the WAL needs, so that a simulated disk can replace it.
///
/// Calls block, so the store makes them on its own thread.
package protocol Disk: Sendable {
    /// The names of the files in it, sorted.
    func names() throws(StorageError) -> [String]
    /// Opens a file for reading and writing; makes it if it is not there.
    func open(_ name: String) throws(StorageError) -> any DiskFile
    /// Removes a file.
    func remove(_ name: String) throws(StorageError)
    /// Renames a file, replacing any file with the new name.
    func rename(_ name: String, to newName: String) throws(StorageError)
    /// Makes the directory's entries durable.
    func sync() throws(StorageError)
}
