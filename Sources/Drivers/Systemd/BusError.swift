internal import Glibc

/// A failed D-Bus call.
package struct BusError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The method or step that failed.
    package let call: String
    /// The name of the peer's error, such as `org.freedesktop.systemd1.UnitExists`; empty for a local error.
    package var name = ""
    /// The cause, for people.
    package let message: String
    /// True if the machine has no such bus, or the bus no such service.
    package var isAbsence = false

    package var description: String { "D-Bus \(self.call): \(self.message)" }

    /// Returns the result of a libsystemd function, or throws it if it is a negative error number.
    @discardableResult
    static func check(_ result: Int32, _ call: String) throws -> Int32 {
        guard result < 0 else { return result }
        throw BusError(call: call, message: String(cString: strerror(-result)), isAbsence: result == -ENOENT)
    }
}
