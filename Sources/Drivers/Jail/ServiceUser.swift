internal import Glibc

/// The unprivileged user and group of a server.
package struct ServiceUser: Hashable, Sendable {
    package let id: UInt32
    package let group: UInt32

    package init(id: UInt32, group: UInt32) {
        self.id = id
        self.group = group
    }

    /// Looks an account up; nil if the machine has none of this name.
    package init?(named name: String) {
        var entry = passwd()
        var buffer = [CChar](repeating: 0, count: 16 << 10)
        var found: UnsafeMutablePointer<passwd>?
        guard getpwnam_r(name, &entry, &buffer, buffer.count, &found) == 0, found != nil else { return nil }
        self.id = entry.pw_uid
        self.group = entry.pw_gid
    }

    /// Takes the first of some numbers that is neither an account's nor a group's, or else the last. The process must
    /// have a single thread.
    package init(amongUnused numbers: ClosedRange<UInt32>) {
        self.id = numbers.first { getpwuid($0) == nil && getgrgid($0) == nil } ?? numbers.upperBound
        self.group = self.id
    }
}
