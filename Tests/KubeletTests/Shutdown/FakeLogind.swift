import CSystemd
import Dispatch
import Glibc
import Linux
import Synchronization
import TestSupport

/// A private dbus-daemon, and a service on it that answers like systemd-logind.
///
/// State: `Mutex`, which also guards the connection.
final class FakeLogind: Sendable {
    private struct State {
        var daemon: Int32?
        /// The connection's address in memory; 0 if there is none.
        var bus = 0
        /// The reading end of the pipe of each lock that was handed out.
        var locks: [Descriptor] = []
        var requests: [[String]] = []
    }

    private static let name = "org.freedesktop.login1"

    private let directory = "/tmp/martlet-logind-\(UInt64.random(in: 0...UInt64.max))"
    private let state = Mutex(State())

    var socket: String { "\(self.directory)/bus" }

    /// For each lock that was handed out, whether it is still held.
    var locks: [Bool] { self.state.withLock { $0.locks.map { !$0.isReadable } } }

    /// The arguments of each call of `Inhibit`.
    var requests: [[String]] { self.state.withLock { $0.requests } }

    /// Starts the bus, without the service.
    func startBus() async throws {
        try Files.makeDirectories(self.directory)
        let policy = """
            <busconfig><listen>unix:path=\(self.socket)</listen><policy context="default">
              <allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>
            </policy></busconfig>
            """
        try Files.write(Array(policy.utf8), to: "\(self.directory)/bus.conf")
        let arguments = ["--config-file=\(self.directory)/bus.conf", "--nofork", "--nosyslog"]
        let pid = try Child(path: "/usr/bin/dbus-daemon", arguments: arguments).start()
        self.state.withLock { $0.daemon = pid }
        try await eventually { (try? UnixSocket.connect(to: self.socket)) != nil }
    }

    /// Connects the service, and answers calls until `stop`.
    func serve() {
        let bus = self.connect()
        sd_bus_request_name(bus, Self.name, 0)
        let address = Int(bitPattern: bus)
        let socket = sd_bus_get_fd(bus)
        self.state.withLock { $0.bus = address }
        DispatchQueue(label: "logind").async {
            var request = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
            // The timeout is for calls that another thread has already read from the socket.
            while self.state.withLock({ Self.answer(&$0) }) { poll(&request, 1, 10) }
        }
    }

    func stop() {
        self.state.withLock { state in
            sd_bus_close_unref(OpaquePointer(bitPattern: state.bus))
            state.bus = 0
            guard let pid = state.daemon.take() else { return }
            kill(pid, SIGKILL)
            _ = try? Child.wait(pid: pid)
        }
        try? Files.removeTree(self.directory)
    }

    /// Broadcasts `PrepareForShutdown`.
    func announce(_ isBeginning: Bool) {
        self.state.withLock { Self.signal(isBeginning, on: OpaquePointer(bitPattern: $0.bus), to: nil) }
    }

    /// Announces a shutdown from another connection, as any user can: to everybody, and to each connection by its name.
    func forgeAnnouncement() {
        let bus = self.connect()
        Self.signal(true, on: bus, to: nil)
        for number in 0..<20 { Self.signal(true, on: bus, to: ":1.\(number)") }
        // The answer shows that the bus has passed the signals on.
        sd_bus_request_name(bus, "org.example.Forger", 0)
        sd_bus_flush_close_unref(bus)
    }

    private func connect() -> OpaquePointer? {
        var bus: OpaquePointer?
        sd_bus_new(&bus)
        sd_bus_set_address(bus, "unix:path=\(self.socket)")
        sd_bus_set_bus_client(bus, 1)
        sd_bus_start(bus)
        return bus
    }

    private static func signal(_ isBeginning: Bool, on bus: OpaquePointer?, to receiver: String?) {
        var message = OpaquePointer?.none
        var flag = Int32(isBeginning ? 1 : 0)
        sd_bus_message_new_signal(
            bus,
            &message,
            "/org/freedesktop/login1",
            "\(Self.name).Manager",
            "PrepareForShutdown"
        )
        if let receiver { sd_bus_message_set_destination(message, receiver) }
        sd_bus_message_append_basic(message, CChar(UInt8(ascii: "b")), &flag)
        sd_bus_send(bus, message, nil)
        sd_bus_message_unref(message)
        sd_bus_flush(bus)
    }

    /// Answers the next call, if there is one. Returns false once the service has stopped.
    private static func answer(_ state: inout State) -> Bool {
        guard let bus = OpaquePointer(bitPattern: state.bus) else { return false }
        var call = OpaquePointer?.none
        var reply = OpaquePointer?.none
        sd_bus_process(bus, &call)
        defer { for message in [call, reply] { sd_bus_message_unref(message) } }
        guard call != nil, sd_bus_message_new_method_return(call, &reply) >= 0 else { return true }
        if sd_bus_message_is_method_call(call, "\(Self.name).Manager", "Inhibit") > 0 {
            guard let (reading, writing) = try? Descriptor.pipe() else { return false }
            var number = writing.number
            var text = UnsafePointer<CChar>?.none
            var arguments = [String]()
            while sd_bus_message_read_basic(call, CChar(UInt8(ascii: "s")), &text) > 0, let text {
                arguments.append(String(cString: text))
            }
            withExtendedLifetime(writing) { _ = sd_bus_message_append_basic(reply, CChar(UInt8(ascii: "h")), &number) }
            state.requests.append(arguments)
            state.locks.append(reading)
        } else {
            var microseconds: UInt64 = 5_000_000
            sd_bus_message_open_container(reply, CChar(UInt8(ascii: "v")), "t")
            sd_bus_message_append_basic(reply, CChar(UInt8(ascii: "t")), &microseconds)
            sd_bus_message_close_container(reply)
        }
        sd_bus_send(bus, reply, nil)
        sd_bus_flush(bus)
        return true
    }
}
