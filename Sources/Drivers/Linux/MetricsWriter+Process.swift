package import Core
internal import Glibc

extension MetricsWriter {
    /// Adds the `process_` metrics of Prometheus' client libraries, unless there is no `/proc`.
    package mutating func addProcess() {
        guard let usage = ProcessUsage() else { return }
        self.add("process_cpu_seconds_total", .counter, "CPU time, in seconds.", usage.cpuSeconds)
        self.add("process_resident_memory_bytes", .gauge, "Resident memory, in bytes.", usage.residentBytes)
        self.addStartTime(of: usage)
        self.add("process_virtual_memory_bytes", .gauge, "Virtual memory, in bytes.", usage.virtualBytes)
    }

    /// Adds what Kubernetes' components serve at `/metrics/slis`.
    package mutating func addIndicators(_ health: HealthMetrics) {
        health.registry.write(to: &self)
        if let usage = ProcessUsage() { self.addStartTime(of: usage) }
    }

    private mutating func addStartTime(of usage: ProcessUsage) {
        self.add("process_start_time_seconds", .gauge, "Start time, in Unix seconds.", usage.startSeconds)
    }

    /// This process's resource usage, as the kernel accounts it; see proc(5).
    private struct ProcessUsage {
        var residentBytes: Int
        var virtualBytes: Int
        /// The user and system CPU time.
        var cpuSeconds: Double
        /// The start time, in seconds since 1970.
        var startSeconds: Double

        init?() {
            guard let own = Files.line("/proc/self/stat"), let machine = Files.line("/proc/stat") else { return nil }
            // The second field is the command's name, in parentheses, and may hold anything.
            let fields = (own.split(separator: ")").last ?? "").split(separator: " ")
            let boot = machine.split(separator: "\n").first { $0.hasPrefix("btime ") }?.dropFirst(6)
            guard fields.count > 21, let user = Double(fields[11]), let system = Double(fields[12]),
                let start = Double(fields[19]), let virtual = Int(fields[20]), let pages = Int(fields[21]),
                let boot, let bootSeconds = Double(boot)
            else { return nil }
            let ticks = Double(sysconf(Int32(_SC_CLK_TCK)))
            self.residentBytes = pages * sysconf(Int32(_SC_PAGESIZE))
            self.virtualBytes = virtual
            self.cpuSeconds = (user + system) / ticks
            self.startSeconds = bootSeconds + start / ticks
        }
    }
}
