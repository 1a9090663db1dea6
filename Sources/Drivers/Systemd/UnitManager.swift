internal import CSystemd
internal import Dispatch
internal import Linux

/// The units of systemd, managed through its private socket, which needs root and works without dbus-daemon.
package struct UnitManager: Sendable {
    /// A unit's settings, by the names that they have on D-Bus.
    package typealias Properties = [String: BusValue]

    /// systemd has one thread, and sends each event to every open connection. More than one would only slow it down.
    private static let queue = DispatchQueue(label: "systemd")

    /// The machine's systemd; nil if there is none, or if it is in another PID namespace and so misreads our PIDs.
    package static var system: UnitManager? {
        sd_booted() > 0 && Files.line("/proc/1/comm") == "systemd" ? UnitManager() : nil
    }

    /// Returns the systemd of a user's session; nil if none runs.
    package static func of(user: UInt32) -> UnitManager? {
        let socket = "/run/user/\(user)/systemd/private"
        return Files.exists(socket) ? UnitManager(socket: socket) : nil
    }

    var socket = "/run/systemd/private"

    /// Returns the cgroup of a slice, whose name repeats those of the slices above it: `/a.slice/a-b.slice`.
    package static func cgroup(ofSlice name: String) -> String {
        let words = name.dropLast(".slice".count).split(separator: "-")
        return words.indices.map { "/\(words[...$0].joined(separator: "-")).slice" }.joined()
    }

    /// Creates a unit that lasts until it stops, and returns when it has started. It does not wait for other units, and
    /// starts none. If the unit exists, `BusError.name` ends in `UnitExists`.
    package func startTransient(_ unit: String, _ properties: Properties) async throws {
        let mode = BusValue.string("ignore-dependencies")
        let others = BusValue.array(of: "(sa(sv))", [])
        try await self.run {
            let answer = try $0.call(
                .manager,
                method: "StartTransientUnit",
                [.string(unit), mode, Self.list(properties), others]
            )
            try Self.finish(job: answer.text("o"), of: unit, on: $0, timeout: BusConnection.timeout)
        }
    }

    /// Starts a unit, and returns when it has started.
    package func start(_ unit: String, timeout: Duration = .seconds(25)) async throws {
        try await self.run {
            let job = try $0.call(.manager, method: "StartUnit", [.string(unit), .string("replace")]).text("o")
            try Self.finish(job: job, of: unit, on: $0, timeout: timeout)
        }
    }

    /// Changes a unit's settings until the next boot.
    package func set(_ properties: Properties, of unit: String) async throws {
        try await self.call("SetUnitProperties", [.string(unit), .bool(true), Self.list(properties)])
    }

    /// Begins to stop a unit. One that does not exist is no error.
    package func stop(_ unit: String) async throws {
        do {
            try await self.call("StopUnit", [.string(unit), .string("replace")])
        } catch let error as BusError where error.name.hasSuffix(".NoSuchUnit") {}
    }

    /// Sends a signal to the main process of a service.
    package func signal(_ unit: String, _ signal: Int32) async throws {
        try await self.call("KillUnit", [.string(unit), .string("main"), .int32(signal)])
    }

    /// Sets whether a unit starts at boot, as `systemctl enable` and `disable` do.
    package func setEnabled(_ isEnabled: Bool, _ unit: String) async throws {
        let arguments: [BusValue] = [.strings([unit]), .bool(false)] + (isEnabled ? [.bool(false)] : [])
        try await self.call(isEnabled ? "EnableUnitFiles" : "DisableUnitFiles", arguments)
        try await self.reload()
    }

    /// Has systemd read the units' files again.
    package func reload() async throws { try await self.call("Reload", []) }

    /// Begins to reload a service's configuration. It fails unless the service runs.
    package func reload(_ unit: String) async throws {
        try await self.call("ReloadUnit", [.string(unit), .string("replace")])
    }

    private func call(_ method: String, _ arguments: [BusValue]) async throws {
        try await self.run { _ = try $0.call(.manager, method: method, arguments) }
    }

    private func run(_ body: @escaping @Sendable (BusConnection) throws -> Void) async throws {
        try await BusConnection.with(socket: self.socket, isDirect: true, on: Self.queue, body)
    }

    private static func list(_ properties: Properties) -> BusValue {
        let sorted = properties.sorted { $0.key < $1.key }
        return .array(of: "(sv)", sorted.map { .structure([.string($0.key), .variant($0.value)]) })
    }

    /// Waits for the end of a job, and throws unless it has succeeded.
    private static func finish(job: String, of unit: String, on connection: BusConnection, timeout: Duration) throws {
        let deadline = ContinuousClock.now + timeout
        while let message = try connection.receive(by: deadline) {
            guard message.isSignal("JobRemoved", of: .manager) else { continue }
            let _: UInt32 = try message.number("u")
            let path = try message.text("o")
            let _ = try message.text()
            let result = try message.text()
            guard path == job else { continue }
            guard result != "done" else { return }
            throw BusError(call: "start \(unit)", message: "\(result); see `journalctl -u \(unit)`")
        }
        throw BusError(call: "start \(unit)", message: "not done after \(timeout); see `systemctl list-jobs`")
    }
}
