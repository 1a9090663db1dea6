internal import Core

/// Decides which ports a machine uses itself. Ports are named as in the Node's annotation: `80/TCP`.
struct PortUsage {
    /// The time for which a port still counts as used after its listener has gone, so that a server can restart.
    static let holdTime = Duration.seconds(30)
    /// The same after a start of the node, since the machine's other servers may start much later.
    static let holdTimeAfterStart = Duration.seconds(300)

    private var heldUntil: [String: Instant]

    /// - Parameter report: the node's last answer before this start.
    init(after report: [String: Bool], now: Instant) {
        self.heldUntil = report.filter { !$0.value }.mapValues { _ in now + Self.holdTimeAfterStart }
    }

    /// True for each wanted port that is free.
    mutating func answer(for wanted: Set<String>, listening: Set<String>, now: Instant) -> [String: Bool] {
        self.heldUntil = self.heldUntil.filter { now < $0.value }
        for port in wanted.intersection(listening) { self.heldUntil[port] = now + Self.holdTime }
        return wanted.reduce(into: [:]) { $0[$1] = self.heldUntil[$1] == nil }
    }

    /// Returns the listening ports that other machines can reach, from a table such as `/proc/net/tcp6` (proc(5)).
    static func listeners(in table: String, isTCP: Bool) -> [String] {
        table.utf8.split(separator: UInt8(ascii: "\n")).dropFirst().compactMap { line in
            let fields = line.split(separator: UInt8(ascii: " "), maxSplits: 4).map { Substring($0) }
            // TCP_LISTEN; a UDP socket that is not connected is in the state TCP_CLOSE.
            guard fields.count == 5, fields[3] == (isTCP ? "0A" : "07") else { return nil }
            let local = fields[1].split(separator: ":")
            guard local.count == 2, !Self.isLoopback(local[0]), let port = Int(local[1], radix: 16) else { return nil }
            return "\(port)/\(isTCP ? "TCP" : "UDP")"
        }
    }

    /// The kernel prints an address in words of 32 bits, whose bytes are reversed on the machines that Swift runs on.
    private static func isLoopback(_ hex: Substring) -> Bool {
        let isIPv4 = hex.count == 8 || hex.hasPrefix("0000000000000000FFFF0000")
        return isIPv4 ? hex.hasSuffix("7F") : hex == "00000000000000000000000001000000"
    }
}
