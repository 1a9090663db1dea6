internal import Linux

/// The files of an image layout or archive, by their names in it. Names are resolved within the directory: neither
/// symlinks, `..` nor absolute paths can lead out of it.
struct ImageFiles {
    private let root: Descriptor

    init(_ directory: String) throws { self.root = try Descriptor(path: directory, [.directory]) }

    func contains(_ name: String) -> Bool { (try? self.open(name)) != nil }

    /// Opens a regular file, wherever in the directory the name leads.
    func open(_ name: String) throws -> Descriptor {
        let file: Descriptor
        do {
            // The open is non-blocking, because opening a FIFO would otherwise wait for a writer.
            file = try Descriptor(inRoot: self.root, path: name, [.readOnly, .nonblocking])
        } catch {
            throw RuntimeError(.corrupt, "\(name) is missing in the image archive", cause: error)
        }
        guard try FileStatus(of: file).kind == .file else {
            throw RuntimeError(.corrupt, "\(name) in the image archive is not a regular file")
        }
        return file
    }

    /// A document's bytes.
    func read(_ name: String) throws -> [UInt8] { try ContentStore.readDocument(try self.open(name), name) }
}
