import Foundation
import Testing

/// The memory that processes have in RAM, from /proc/PID/statm (proc(5)).
package enum ResidentMemory {
    /// The resident set of a process in bytes; by default that of this one.
    package static func bytes(of pid: Int32 = getpid()) throws -> Int {
        let text = try String(contentsOfFile: "/proc/\(pid)/statm", encoding: .utf8)
        let pages = text.split(separator: " ").dropFirst().first.flatMap { Int($0) }
        return try #require(pages) * Int(getpagesize())
    }
}
