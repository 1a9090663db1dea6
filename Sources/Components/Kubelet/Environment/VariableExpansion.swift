/// Puts the values of variables where a text says `$(NAME)`, within a limit on all that it produces.
///
/// A variable may repeat earlier ones, so a short list can describe any amount of text. Time and memory are linear in
/// the input plus the limit.
struct VariableExpansion {
    /// The limit for a container's environment, and again for its command line. Linux never starts a process whose
    /// arguments and environment are larger (`execve(2)`).
    static let processBytesMax = 6 << 20
    /// The limit for a path (`PATH_MAX`).
    static let pathBytesMax = 4096

    private let bytesMax: Int
    private var bytes = 0

    init(bytesMax: Int) {
        self.bytesMax = bytesMax
    }

    /// Expands a text. `$$` stands for a dollar sign, and a reference to an unknown variable stays as it is.
    /// - Parameter place: the name of the text in an error message.
    /// - Throws: `StartFailure` of stage `config` when the limit is exceeded.
    mutating func expand(_ text: String, in place: String, _ lookup: (String) -> String?) throws(StartFailure) -> String
    {
        var result: [UInt8] = []
        var rest = Array(text.utf8)[...]
        // Without this, each `$(` that is never closed would search the whole rest of the text.
        let lastClose = rest.lastIndex(of: UInt8(ascii: ")")) ?? 0
        while !rest.isEmpty {
            var piece = rest.prefix(1 + rest.dropFirst().prefix { $0 != UInt8(ascii: "$") }.count)
            var length = piece.count
            if rest.starts(with: "$$".utf8) {
                length = 2
            } else if rest.starts(with: "$(".utf8), rest.startIndex < lastClose {
                let name = rest.dropFirst(2).prefix { $0 != UInt8(ascii: ")") }
                length = name.count + 3
                piece = lookup(String(decoding: name, as: UTF8.self)).map { ArraySlice($0.utf8) } ?? rest.prefix(length)
            }
            try self.count(bytes: piece.count, in: place)
            result += piece
            rest.removeFirst(length)
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// Counts text that is not expanded against the limit.
    /// - Throws: `StartFailure` of stage `config` when the limit is exceeded.
    mutating func count(bytes: Int, in place: String) throws(StartFailure) {
        self.bytes += bytes
        guard self.bytes > self.bytesMax else { return }
        throw StartFailure(
            .config,
            "\(place) exceeds the limit of \(self.bytesMax) bytes; use fewer or shorter values and $(VAR) references"
        )
    }
}
