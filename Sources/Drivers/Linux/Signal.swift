internal import Glibc

/// The signals that are named in code; any other number is sent as it is.
package enum Signal {
    package static let hangUp: Int32 = SIGHUP
    package static let interrupt: Int32 = SIGINT
    package static let quit: Int32 = SIGQUIT
    package static let kill: Int32 = SIGKILL
    package static let pipe: Int32 = SIGPIPE
    package static let terminate: Int32 = SIGTERM
    package static let child: Int32 = SIGCHLD
    package static let windowChange: Int32 = SIGWINCH

    /// Ignores SIGPIPE, so that a write to a pipe or socket without a reader fails instead of ending the process.
    package static func ignoreBrokenPipes() { Self.ignore([SIGPIPE]) }

    /// Unblocks all signals for the calling thread.
    package static func unblockAll() {
        var none = sigset_t()
        pthread_sigmask(SIG_SETMASK, &none, nil)
    }

    /// Ignores signals from now on.
    package static func ignore(_ numbers: [Int32]) { for number in numbers { _ = Glibc.signal(number, SIG_IGN) } }

    /// The number for a name as images spell it: `SIGTERM`, `TERM`, `15`, `SIGRTMIN+3`.
    package static func number(_ name: String) -> Int32? {
        if let number = Int32(name) { return (1...64).contains(number) ? number : nil }
        var short = name.uppercased()
        if short.hasPrefix("SIG") { short.removeFirst(3) }
        if let known = Self.names[short] { return known }
        if short.hasPrefix("RTMIN+"), let offset = Int32(short.dropFirst(6)), (0...30).contains(offset) {
            return 34 + offset
        }
        if short.hasPrefix("RTMAX-"), let offset = Int32(short.dropFirst(6)), (0...30).contains(offset) {
            return 64 - offset
        }
        return nil
    }

    private static let names: [String: Int32] = [
        "HUP": 1, "INT": 2, "QUIT": 3, "ILL": 4, "TRAP": 5, "ABRT": 6, "IOT": 6, "BUS": 7, "FPE": 8, "KILL": 9,
        "USR1": 10, "SEGV": 11, "USR2": 12, "PIPE": 13, "ALRM": 14, "TERM": 15, "STKFLT": 16, "CHLD": 17, "CLD": 17,
        "CONT": 18, "STOP": 19, "TSTP": 20, "TTIN": 21, "TTOU": 22, "URG": 23, "XCPU": 24, "XFSZ": 25, "VTALRM": 26,
        "PROF": 27, "WINCH": 28, "IO": 29, "POLL": 29, "PWR": 30, "SYS": 31, "RTMIN": 34, "RTMAX": 64,
    ]
}
