internal import Glibc

/// Input and output of small programs that have no use for buffered streams.
package enum StandardStream {
    /// Reads standard input to its end.
    package static func readInput() throws(SyscallError) -> [UInt8] {
        try Files.read(Descriptor(duplicating: STDIN_FILENO), "standard input", upTo: .max)
    }

    /// Writes all bytes to standard output (1) or standard error (2). Write errors are ignored.
    package static func write(_ bytes: [UInt8], to number: Int32) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = retried { rest.withUnsafeBytes { Glibc.write(number, $0.baseAddress, $0.count) } }
            guard count > 0 else { return }
            rest = rest.dropFirst(count)
        }
    }
}
