internal import Glibc

/// A command's output destination.
package protocol OutputStreams: Sendable {
    /// Writes bytes as they are, of whatever encoding.
    func write(_ bytes: [UInt8])
    func writeError(_ bytes: [UInt8])
    /// Writes text, in which a terminal gets no C1 control characters.
    func write(_ text: String)
    func writeError(_ text: String)
}

extension OutputStreams {
    package func write(_ text: String) { self.write(Array(text.utf8)) }
    /// Writes each line with a newline.
    package func write(lines: [String]) { self.write(lines.map { $0 + "\n" }.joined()) }
    package func writeError(_ text: String) { self.writeError(Array(text.utf8)) }
}

/// Standard output and standard error.
package struct StandardTerminal: OutputStreams {
    /// The exit status that a shell reports for a program killed by SIGPIPE, as kubectl is.
    private static let brokenPipe = 128 + SIGPIPE

    package init() {}

    /// Writes to standard output, and exits if nobody reads it any more.
    package func write(_ bytes: [UInt8]) {
        guard let failure = Self.write(bytes, to: STDOUT_FILENO) else { return }
        if failure == EPIPE { exit(Self.brokenPipe) }
        self.writeError("error: write /dev/stdout: \(String(cString: strerror(failure)).lowercased())\n")
        exit(1)
    }

    package func writeError(_ bytes: [UInt8]) {
        // If standard error cannot be written, there is nowhere to report that.
        _ = Self.write(bytes, to: STDERR_FILENO)
    }

    package func write(_ text: String) { self.write(Self.bytes(of: text, for: .output)) }
    package func writeError(_ text: String) { self.writeError(Self.bytes(of: text, for: .errors)) }

    /// A pipe gets the text as it is, since a program may read it.
    private static func bytes(of text: String, for style: TerminalStyle) -> [UInt8] {
        Array((style.isLive ? TerminalStyle.withoutC1(text) : text).utf8)
    }

    /// Writes all of it; returns the error number if that fails.
    private static func write(_ bytes: [UInt8], to descriptor: Int32) -> Int32? {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if errno != EINTR {
                return errno
            }
        }
        return nil
    }
}
