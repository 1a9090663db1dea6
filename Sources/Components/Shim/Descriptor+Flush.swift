internal import Linux

extension Descriptor {
    /// Writes as many of the bytes as fit without blocking, and removes those. Returns false if the peer is gone.
    func flush(_ bytes: inout [UInt8]) -> Bool {
        do throws(SyscallError) {
            while !bytes.isEmpty {
                let count = try self.write(bytes[...])
                bytes.removeFirst(count)
            }
            return true
        } catch {
            return error.wouldBlock
        }
    }
}
