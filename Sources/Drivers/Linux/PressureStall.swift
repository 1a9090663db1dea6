/// The kernel's pressure stall information (PSI) for one resource: the time that tasks have waited for it.
package struct PressureStall: Hashable, Sendable {
    /// A resource, as the kernel's files name it.
    package enum Resource: String, CaseIterable, Sendable {
        case cpu, io, memory
    }

    /// The percentages of the last 10, 60 and 300 seconds that were spent waiting, and the whole time.
    package struct Times: Hashable, Sendable {
        package var average10 = 0.0
        package var average60 = 0.0
        package var average300 = 0.0
        package var nanoseconds: UInt64 = 0
    }

    /// The times in which at least one task waited.
    package var some = Times()
    /// The times in which all tasks waited.
    package var full = Times()

    /// Reads a cgroup's pressure; nil on cgroup v1, and if the kernel does not keep it. Blocks.
    package init?(_ resource: Resource, group: String, layout: CgroupLayout) {
        guard layout.isUnified, let path = layout.path("\(resource.rawValue).pressure", of: group) else { return nil }
        self.init(path: path)
    }

    /// Reads the machine's pressure; nil if the kernel does not keep it.
    package init?(ofMachine resource: Resource) { self.init(path: "/proc/pressure/\(resource.rawValue)") }

    /// Reads lines like `some avg10=1.50 avg60=0.25 avg300=0.00 total=1200`, whose totals are microseconds.
    private init?(path: String) {
        guard let text = Files.line(path), !text.isEmpty else { return nil }
        for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
            let words = line.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "=") }.map { Substring($0) }
            guard words.count >= 9, let short = Double(words[2]), let medium = Double(words[4]),
                let long = Double(words[6]), let total = UInt64(words[8])
            else { return nil }
            let times = Times(average10: short, average60: medium, average300: long, nanoseconds: total &* 1000)
            if words[0] == "full" { self.full = times } else { self.some = times }
        }
    }
}
