/// The process that listens at a port, found as ss(8) finds it: by the sockets in `/proc/net` and the files that
/// processes have open.
package struct PortHolder: Hashable, Sendable, CustomStringConvertible {
    package var process: Int32
    /// The program's name, as `ps` shows it.
    package var program: String

    package init(process: Int32, program: String) {
        self.process = process
        self.program = program
    }

    /// Finds the process listening on a port, at any address; nil if there is none or it is not visible from here.
    package static func find(_ transport: PortCheck.Transport, port: Int) -> PortHolder? {
        let tables = [transport.rawValue, transport.rawValue + "6"].compactMap { Files.line("/proc/net/\($0)") }
        let sockets = Set(tables.flatMap { Self.sockets(transport, port: port, in: $0) })
        guard !sockets.isEmpty else { return nil }
        for process in ((try? Files.names(in: "/proc")) ?? []).compactMap({ Int32($0) }) {
            let directory = "/proc/\(process)/fd"
            for name in (try? Files.names(in: directory)) ?? [] {
                guard let target = Files.linkTarget("\(directory)/\(name)"), sockets.contains(target) else { continue }
                return PortHolder(process: process, program: Files.line("/proc/\(process)/comm") ?? "a program")
            }
        }
        return nil
    }

    /// The sockets that listen at a port, as links to them are written (proc(5), `/proc/net/tcp`):
    ///
    ///     sl local_address rem_address   st tx_queue:rx_queue tr:tm->when retrnsmt uid timeout inode
    ///     0: 0100007F:192B 00000000:0000 0A 00000000:00000000 00:00000000 00000000   0       0 31337 …
    package static func sockets(_ transport: PortCheck.Transport, port: Int, in table: String) -> [String] {
        // TCP_LISTEN; a UDP socket that is not connected is in the state TCP_CLOSE.
        let state = transport == .tcp ? "0A" : "07"
        return table.split(separator: "\n").dropFirst().compactMap { line in
            let fields = line.split(separator: " ")
            guard fields.count > 9, fields[3] == state,
                let local = fields[1].split(separator: ":").last, Int(local, radix: 16) == port
            else { return nil }
            return "socket:[\(fields[9])]"
        }
    }

    package var description: String { "\(self.program) (process \(self.process))" }
}
