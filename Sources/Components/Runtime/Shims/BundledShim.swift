internal import Linux

/// The shim that `make package` appends to `martlet`, so that the one file runs pods wherever it is copied.
///
///     | martlet | shim | "martlet-shim SHA256 SIZE", padded with spaces to 128 bytes |
///
/// It is unpacked, not run in place: there is one shim a pod, and each would map and relocate all of `martlet`.
struct BundledShim {
    private static let trailerBytes = 128
    private static let program = "/proc/self/exe"

    private let digest: Substring
    private let offset: Int64
    private let sizeBytes: Int

    /// Returns nil if no shim is appended to this program.
    init?() {
        guard let file = try? Descriptor(path: Self.program, .readOnly), let size = try? file.size() else { return nil }
        let end = size - Int64(Self.trailerBytes)
        guard let trailer = try? file.read(at: end, count: Self.trailerBytes) else { return nil }
        let words = String(decoding: trailer, as: UTF8.self).split(separator: " ")
        guard words.count == 3, words[0] == "martlet-shim", words[1].allSatisfy(\.isHexDigit),
            let sizeBytes = Int(words[2]), sizeBytes > 0, sizeBytes <= end
        else { return nil }
        self.digest = words[1]
        self.offset = end - Int64(sizeBytes)
        self.sizeBytes = sizeBytes
    }

    /// Unpacks the shim if necessary, replacing other versions, and returns its path. Running shims are not affected.
    func install(in directory: String) throws -> String {
        let path = "\(directory)/\(self.digest)/\(RuntimeConfiguration.shimName)"
        guard !Files.exists(path) else { return path }
        let bytes = try Descriptor(path: Self.program, .readOnly).read(at: self.offset, count: self.sizeBytes)
        try Files.removeTree(directory)
        try Files.makeDirectories(Files.parent(path))
        try Files.replace(path, with: bytes, mode: 0o755)
        return path
    }
}
