internal import Glibc
internal import Synchronization

/// Lets every key of the terminal through as it is: no echo, no lines, no signals.
///
/// There is one terminal a process, and it outlives the process: what it was like before comes back with `leave()`, and
/// if nobody called that, when the process exits.
package enum RawMode {
    private struct Saved {
        var number: Int32
        var settings: termios
    }

    private static let saved = Mutex<Saved?>(nil)
    /// Set once, on first use.
    private static let exitHandler: Bool = atexit { RawMode.leave() } == 0

    /// Changes the terminal over. What it already is stays what `leave()` goes back to.
    package static func enter(_ number: Int32) throws(SyscallError) {
        var settings = termios()
        guard tcgetattr(number, &settings) == 0 else { throw SyscallError(call: "tcgetattr", errno: Glibc.errno) }
        _ = Self.exitHandler
        let before = settings
        Self.saved.withLock { saved in
            if saved == nil { saved = Saved(number: number, settings: before) }
        }
        cfmakeraw(&settings)
        guard tcsetattr(number, TCSADRAIN, &settings) == 0 else {
            throw SyscallError(call: "tcsetattr", errno: Glibc.errno)
        }
    }

    /// Makes the terminal again what it was; without an `enter` before, nothing.
    package static func leave() {
        let before = Self.saved.withLock { saved in
            defer { saved = nil }
            return saved
        }
        guard var before else { return }
        _ = tcsetattr(before.number, TCSADRAIN, &before.settings)
    }
}
