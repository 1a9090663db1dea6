internal import CLinux
internal import Glibc

/// Operations on the master or slave side of a terminal.
package enum Terminal {
    /// A terminal's size in characters.
    package struct Size: Hashable, Sendable {
        package var columns: UInt16
        package var rows: UInt16

        package init(columns: UInt16, rows: UInt16) {
            self.columns = columns
            self.rows = rows
        }
    }

    /// True if the descriptor is a terminal.
    package static func isTerminal(_ number: Int32) -> Bool { isatty(number) == 1 }

    /// Returns the size of a terminal; nil if the descriptor is not one.
    package static func size(of number: Int32) -> Size? {
        var size = Size(columns: 0, rows: 0)
        return martlet_terminal_size(number, &size.columns, &size.rows) == 0 ? size : nil
    }

    /// Sets the size of the terminal whose master side is given.
    package static func resize(_ master: Descriptor, columns: UInt16, rows: UInt16) throws(SyscallError) {
        try checked(martlet_resize_terminal(master.number, columns, rows), call: "ioctl")
    }
}
