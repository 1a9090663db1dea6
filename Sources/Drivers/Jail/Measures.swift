internal import Linux

/// Throws if a step has failed that every kernel supports.
func require(_ call: String, _ errno: Int32) throws {
    guard errno == 0 else { throw SyscallError(call: call, errno: errno) }
}

extension [String] {
    /// Adds a measure to these gaps if the machine does not allow it. Returns true if it does.
    @discardableResult
    mutating func attempt(_ measure: String, _ errno: Int32) -> Bool {
        if errno != 0 { self.append("\(measure): \(ErrorNumber.text(errno))") }
        return errno == 0
    }
}
