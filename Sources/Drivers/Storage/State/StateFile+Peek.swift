// Looking into a state file that is not open. It may be damaged or in use by another process, so it is not mapped.
extension StateFile {
    /// The highest revision that the file in a directory or its checkpoint records; nil if none can be read.
    ///
    /// It reads a few pages and changes nothing. A page that is overwritten meanwhile fails the checksum of the
    /// numbers.
    package static func peekRevision(in directory: String) -> Int64? {
        guard let file = try? ForeignFile.open("\(directory)/\(Self.dataName)") else { return nil }
        var pairs = Checkpoint.names.compactMap { Checkpoint.read(at: "\(directory)/\($0)")?.pages }
        if let newest = try? LMDBMeta.pages(of: file, path: Self.dataName) { pairs.append(newest) }
        let revisions = pairs.flatMap { pages in
            let size = pages.count / 2
            let mainTrees = [0, size].map { LMDBMeta.Tree(pages.span, at: $0 + LMDBMeta.mainTreeOffset) }
            return mainTrees.compactMap { Self.revision(below: $0, in: file, pageSize: size) }
        }
        return revisions.max()
    }

    /// The revision of an intact state file that has lost its checkpoint, which `trustsFile` would accept; else nil.
    package static func revisionWithoutCheckpoint(in directory: String) -> Int64? {
        guard Checkpoint.names.allSatisfy({ Checkpoint.read(at: "\(directory)/\($0)") == nil }),
            (try? Self.examineCopy(at: "\(directory)/\(Self.dataName)")) != nil
        else { return nil }
        return Self.peekRevision(in: directory)
    }

    private static func revision(below main: LMDBMeta.Tree, in file: any DiskFile, pageSize: Int) -> Int64? {
        guard let named = Self.value(of: Array("numbers".utf8), in: main, file: file, pageSize: pageSize),
            named.count == LMDBMeta.Tree.size,
            let stored = Self.value(
                of: KeyspaceView.numbersKey,
                in: LMDBMeta.Tree(named.span, at: 0),
                file: file,
                pageSize: pageSize
            )
        else { return nil }
        return StateNumbers(stored.span)?.currentRevision
    }

    /// Looks up a small value in a tree of one page, as the list of trees and the tree `numbers` are.
    private static func value(of key: [UInt8], in tree: LMDBMeta.Tree, file: any DiskFile, pageSize size: Int)
        -> [UInt8]?
    {
        guard tree.depth == 1, let number = UInt32(exactly: tree.root),
            let page = try? file.read(at: Int(number) * size, count: size), page.count == size
        else { return nil }
        return LMDBInspection.value(of: key, inLeaf: page)
    }
}
