internal import Linux

/// The waiters for the exit of each child process.
///
/// A container's first process becomes the shim's child when the OCI runtime that started it exits, and may itself exit
/// before its PID is known here. So unclaimed exits are kept while a call of the OCI runtime is in progress.
struct ChildTable {
    /// A child's exit status and the time it was observed.
    struct Exit: Equatable {
        var status: Int32
        /// Nanoseconds since the Unix epoch.
        var time: Int64
    }

    private var claims: [Int32: (Exit) -> Void] = [:]
    private var unclaimed: [Int32: Exit] = [:]
    private var openCalls = 0

    /// A call of the OCI runtime begins: orphans may appear from now on.
    mutating func callBegan() { self.openCalls += 1 }

    /// Marks the end of a call of the OCI runtime, after the processes that it left have been claimed.
    mutating func callEnded() {
        self.openCalls -= 1
        if self.openCalls == 0 { self.unclaimed.removeAll() }
    }

    /// Registers a handler for a child's exit. If the child has already exited, returns the exit instead.
    mutating func claim(_ pid: Int32, _ handler: @escaping (Exit) -> Void) -> Exit? {
        if let exit = self.unclaimed.removeValue(forKey: pid) { return exit }
        self.claims[pid] = handler
        return nil
    }

    /// Records a child's exit, and returns the handler to call, if there is one.
    mutating func ended(_ pid: Int32, _ exit: Exit) -> ((Exit) -> Void)? {
        if let claim = self.claims.removeValue(forKey: pid) { return claim }
        if self.openCalls > 0 { self.unclaimed[pid] = exit }
        return nil
    }
}
