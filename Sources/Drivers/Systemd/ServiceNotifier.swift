internal import CSystemd
internal import Glibc

/// The messages of a `Type=notify` service to systemd (sd_notify(3)). They start no thread and keep no socket open.
package enum ServiceNotifier {
    /// True if systemd waits for this process's messages.
    package static var isExpected: Bool { getenv("NOTIFY_SOCKET") != nil }

    /// The unit's `WatchdogSec`; nil if it has none.
    package static var watchdogTimeout: Duration? {
        var microseconds: UInt64 = 0
        return sd_watchdog_enabled(0, &microseconds) > 0 ? .microseconds(microseconds) : nil
    }

    /// Sends assignments such as `READY=1`. Does nothing outside a service.
    package static func send(_ assignments: [String]) {
        if !assignments.isEmpty { sd_notify(0, assignments.joined(separator: "\n")) }
    }

    /// Removes systemd's variables from the environment, so that no child acts on them. The process must have one
    /// thread.
    package static func disown() {
        for name in ["NOTIFY_SOCKET", "WATCHDOG_USEC", "WATCHDOG_PID"] { unsetenv(name) }
    }
}
