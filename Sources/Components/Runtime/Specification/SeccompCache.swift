internal import Core
internal import Documents
internal import Linux
internal import Synchronization

/// The BPF programs that crun has compiled from seccomp profiles. Compiling takes longer than all the rest of a
/// container's creation, and Debian 12's crun is built without a cache of its own.
///
/// The profile stays in the configuration, so an OCI runtime that ignores the program still filters. State: `Mutex`.
final class SeccompCache: Sendable {
    /// A profile and the OCI runtime that compiles it.
    struct Key: Hashable, Sendable {
        var ociRuntime: String
        var profile: JSONValue
    }

    /// The annotation in which crun(1) takes a compiled program.
    static let annotation = "run.oci.seccomp_bpf_data"
    private static let entriesMax = 32
    /// The kernel takes 4,096 instructions of 8 bytes.
    private static let programBytesMax = 32 << 10

    private let programs = Mutex<[Key: String]>([:])

    /// The program in Base64; nil if it is not known yet.
    subscript(key: Key) -> String? { self.programs.withLock { $0[key] } }

    /// Keeps the program that is in the OCI runtime's directory of a created container, if there is one.
    func learn(_ key: Key, from directory: String) {
        guard let bytes = try? Files.read(directory + "/seccomp.bpf", upTo: Self.programBytesMax),
            var program = SeccompProgram(bytes)
        else { return }
        program.mergeRanges()
        let text = Base64.encode(program.bytes)
        self.programs.withLock { programs in
            if programs.count >= Self.entriesMax { _ = programs.popFirst() }
            programs[key] = text
        }
    }
}
