internal import CArchive
package import Crypto

/// Reads a tar archive entry by entry, with any compression that libarchive supports.
///
/// Two readers are chained: one decompresses and the other parses the tar format. The bytes that pass between them can
/// be hashed. Use it only on the thread that created it.
package final class ArchiveReader {
    /// The state accessible to libarchive's callbacks.
    private final class Stage {
        let raw: OpaquePointer
        let input: Input?
        /// The hash of the uncompressed stream; nil if nobody has asked for it.
        var hash: SHA256?
        /// The number of uncompressed bytes so far.
        var length: Int64 = 0
        var hasEnded = false
        var acceptsMissingPadding = false
        /// True once the tar reader has been given zeros that the stream does not have.
        var isPadded = false
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 64 << 10, alignment: 16)

        init(raw: OpaquePointer, input: Input?) {
            self.raw = raw
            self.input = input
        }

        deinit {
            archive_read_free(self.raw)
            self.buffer.deallocate()
        }

        func next() -> Int {
            guard !self.hasEnded else { return 0 }
            let count = archive_read_data(self.raw, self.buffer.baseAddress, self.buffer.count)
            guard count >= 0 else { return count }
            self.hash?.update(bufferPointer: UnsafeRawBufferPointer(rebasing: self.buffer[..<count]))
            self.length += Int64(count)
            self.hasEnded = count == 0
            return count
        }

        /// Like `next`, but completes the last block of 512 bytes with zeros if that is accepted.
        func nextForTar() -> Int {
            let count = self.next()
            let missing = Int(-self.length & 511)
            guard count == 0, missing > 0, self.acceptsMissingPadding, !self.isPadded else { return count }
            self.isPadded = true
            UnsafeMutableRawBufferPointer(rebasing: self.buffer[..<missing]).copyBytes(
                from: repeatElement(0, count: missing)
            )
            return missing
        }
    }

    /// The input source for bytes that are not in a file of their own.
    private final class Input {
        let read: (UnsafeMutableRawBufferPointer) throws -> Int
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 256 << 10, alignment: 16)

        init(_ read: @escaping (UnsafeMutableRawBufferPointer) throws -> Int) { self.read = read }

        deinit { self.buffer.deallocate() }
    }

    private let stage: Stage
    let tar: TarEntries
    /// The position and length of the current entry's content in the uncompressed stream.
    private var content: (start: Int64, size: Int64) = (0, 0)

    /// Opens an archive file.
    /// - Parameter hashes: true to compute the `digest`, which takes most of the time.
    package convenience init(path: String, hashes: Bool = false) throws(ArchiveError) {
        try self.init(path, nil, hashes: hashes) { archive_read_open_filename($0, path, 64 << 10) }
    }

    /// Reads an archive from a stream.
    /// - Parameters:
    ///   - name: the archive's name in error messages.
    ///   - hashes: true to compute the `digest`.
    ///   - read: fills a buffer with the next bytes and returns their number, or 0 at the end; it may block.
    package convenience init(
        _ name: String,
        hashes: Bool = false,
        read: @escaping (UnsafeMutableRawBufferPointer) throws -> Int
    ) throws(ArchiveError) {
        let input = Input(ZstdInput(read).read(into:))
        try self.init(name, input, hashes: hashes) { raw in
            archive_read_open(
                raw,
                Unmanaged.passUnretained(input).toOpaque(),
                nil,
                { archive, context, buffer in
                    guard let context, let buffer else { return -1 }
                    let input = Unmanaged<Input>.fromOpaque(context).takeUnretainedValue()
                    buffer.pointee = UnsafeRawPointer(input.buffer.baseAddress)
                    do {
                        return try input.read(input.buffer)
                    } catch {
                        if let error = error as? ArchiveError { archive_set_error_message(archive, error.message) }
                        return -1
                    }
                },
                nil
            )
        }
    }

    private init(_ name: String, _ input: Input?, hashes: Bool, open: (OpaquePointer) -> Int32) throws(ArchiveError) {
        guard let raw = archive_read_new() else { throw ArchiveError("libarchive is out of memory") }
        self.stage = Stage(raw: raw, input: input)
        self.stage.hash = hashes ? SHA256() : nil
        self.tar = try TarEntries("archive")
        archive_read_support_filter_gzip(raw)
        archive_read_support_filter_zstd(raw)
        archive_read_support_filter_xz(raw)
        archive_read_support_filter_bzip2(raw)
        archive_read_support_format_raw(raw)
        archive_read_support_format_empty(raw)
        let attempt = "read archive \(name)"
        guard open(raw) == ARCHIVE_OK else { throw ArchiveError(raw, attempt) }
        var entry: OpaquePointer?
        let status = archive_read_next_header(raw, &entry)
        guard status == ARCHIVE_OK || status == ARCHIVE_EOF else { throw ArchiveError(raw, attempt) }
        self.stage.hasEnded = status == ARCHIVE_EOF
        let context = Unmanaged.passUnretained(self.stage).toOpaque()
        let opened = archive_read_open(
            self.tar.raw,
            context,
            nil,
            { archive, context, buffer in
                guard let context, let buffer else { return -1 }
                let stage = Unmanaged<Stage>.fromOpaque(context).takeUnretainedValue()
                let count = stage.nextForTar()
                if count < 0 { archive_set_error_text(archive, stage.raw) }
                buffer.pointee = UnsafeRawPointer(stage.buffer.baseAddress)
                return count
            },
            nil
        )
        guard opened == ARCHIVE_OK else { throw ArchiveError(self.tar.raw, attempt) }
    }

    /// Lets the archive end right after an entry's content, as Go's reader does. Some tools write such image layers.
    package func acceptMissingPadding() { self.stage.acceptsMissingPadding = true }

    /// The digest of the uncompressed stream, which is complete after `finish`; nil if the reader does not hash.
    package var digest: SHA256.Digest? { self.stage.hash?.finalize() }

    /// The next entry; nil at the end.
    package func next() throws(ArchiveError) -> ArchiveEntry? {
        let entry = try self.tar.next()
        try self.checkContent()
        if let entry { self.content = (archive_filter_bytes(self.tar.raw, 0), entry.size) }
        return entry
    }

    /// Reads part of the current entry's content and returns the byte count, or 0 at its end. Holes read as zeros.
    package func read(into buffer: UnsafeMutableRawBufferPointer) throws(ArchiveError) -> Int {
        let count = try self.tar.read(into: buffer)
        try self.checkContent()
        return count
    }

    /// Throws if the added zeros stood in for more than padding.
    private func checkContent() throws(ArchiveError) {
        guard self.stage.isPadded, self.content.size > self.stage.length - self.content.start else { return }
        throw ArchiveError("cannot read archive: it ends within an entry")
    }

    /// Reads the rest. A streamed archive is consumed to its last byte.
    package func finish() throws(ArchiveError) {
        while true {
            let count = self.stage.next()
            guard count >= 0 else { throw ArchiveError(self.stage.raw, "read archive end") }
            if count == 0 { break }
        }
        while let input = self.stage.input {
            guard let count = try? input.read(input.buffer) else { throw ArchiveError("cannot read archive end") }
            if count == 0 { break }
        }
    }
}
