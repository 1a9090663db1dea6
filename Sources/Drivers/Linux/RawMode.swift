internal import Glibc
internal import Synchronization

/// The terminal's raw mode, which passes every key through: no echo, no line editing and no signals.
///
/// A process has one terminal, which outlives it. The previous settings are restored by `leave()`, or else when the
/// process exits.
package enum RawMode {
    private struct Saved {
        var number: Int32
        var settings: termios
    }

    private static let saved = Mutex<Saved?>(nil)
    /// Registers the exit handler, once, on first use.
    private static let exitHandler: Bool = atexit { RawMode.leave() } == 0

    /// Switches the terminal to raw mode. If it is called twice, `leave()` restores the settings before the first call.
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

    /// Restores the terminal's settings. Does nothing without an earlier `enter`.
    package static func leave() {
        let before = Self.saved.withLock { saved in
            defer { saved = nil }
            return saved
        }
        guard var before else { return }
        _ = tcsetattr(before.number, TCSADRAIN, &before.settings)
    }
}
