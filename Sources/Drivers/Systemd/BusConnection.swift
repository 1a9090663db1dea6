internal import CSystemd
internal import Dispatch
internal import Linux

/// A blocking D-Bus connection, confined to one thread.
///
/// A connection serves one operation and is then closed. That takes about three milliseconds, and leaves nothing to
/// recover when the peer restarts or this process forks.
final class BusConnection {
    /// The time for which an answer is awaited, which is libsystemd's default too.
    static let timeout = Duration.seconds(25)
    private static let absences = ["ServiceUnknown", "NameHasNoOwner"].map { "org.freedesktop.DBus.Error." + $0 }

    private var bus: OpaquePointer?

    deinit { sd_bus_close_unref(self.bus) }

    /// Runs `body` on the queue, with a new connection.
    /// - Parameter isDirect: true if the socket is the service's own, and not that of a message bus.
    static func with<Value: Sendable>(
        socket: String,
        isDirect: Bool = false,
        on queue: DispatchQueue,
        _ body: @escaping @Sendable (BusConnection) throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            queue.async {
                let result = Result {
                    let connection = BusConnection()
                    try connection.open(socket, isDirect: isDirect)
                    return try body(connection)
                }
                continuation.resume(with: result)
            }
        }
    }

    private func open(_ socket: String, isDirect: Bool) throws {
        let call = "connect to \(socket)"
        try BusError.check(sd_bus_new(&self.bus), call)
        try BusError.check(sd_bus_set_address(self.bus, "unix:path=" + socket), call)
        try BusError.check(sd_bus_set_bus_client(self.bus, isDirect ? 0 : 1), call)
        try BusError.check(sd_bus_start(self.bus), call)
    }

    /// Calls a method, and returns its answer.
    @discardableResult
    func call(_ service: BusService, method: String, _ arguments: [BusValue] = []) throws -> BusMessage {
        var pointer: OpaquePointer?
        let name = service.name
        let path = service.path
        let interface = service.interface
        let status = sd_bus_message_new_method_call(self.bus, &pointer, name, path, interface, method)
        try BusError.check(status, method)
        guard let request = pointer.map(BusMessage.init) else { throw BusError(call: method, message: "no message") }
        for argument in arguments { try request.append(argument) }
        var error = sd_bus_error()
        var reply = OpaquePointer?.none
        defer { sd_bus_error_free(&error) }
        _ = withExtendedLifetime(request) { sd_bus_call(self.bus, request.pointer, 0, &error, &reply) }
        if let reply { return BusMessage(taking: reply) }
        let failure = error.name.map { String(cString: $0) } ?? ""
        let message = error.message.map { String(cString: $0) } ?? failure
        throw BusError(call: method, name: failure, message: message, isAbsence: Self.absences.contains(failure))
    }

    /// Waits for the next message that is no answer. Returns nil at the deadline, or once `interrupt` is readable.
    /// - Throws: `BusError` when the peer has closed the connection.
    func receive(by deadline: ContinuousClock.Instant? = nil, interrupt: Descriptor? = nil) throws -> BusMessage? {
        while true {
            var pointer: OpaquePointer?
            let progress = try BusError.check(sd_bus_process(self.bus, &pointer), "receive")
            if let pointer { return BusMessage(taking: pointer) }
            guard progress == 0 else { continue }
            let milliseconds = deadline.map { Int32(max(0, ($0 - .now) / .milliseconds(1))) } ?? -1
            guard milliseconds != 0, interrupt?.isReadable != true else { return nil }
            let socket = try Descriptor(duplicating: BusError.check(sd_bus_get_fd(self.bus), "receive"))
            var poller = Poller()
            _ = poller.add(socket, for: .reading)
            if let interrupt { _ = poller.add(interrupt, for: .reading) }
            try poller.wait(milliseconds: milliseconds)
            withExtendedLifetime(socket) {}
        }
    }
}
