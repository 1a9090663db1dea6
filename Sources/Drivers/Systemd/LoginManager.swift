internal import Dispatch
package import Linux

/// The announcements and inhibitor locks of systemd-logind.
package struct LoginManager: Sendable {
    /// An event of `watch`.
    package enum Event: Sendable {
        /// From now on no announcement is missed.
        case subscribed
        /// The machine shuts down once all delay locks are released.
        case shutdownBegan
        case shutdownCancelled
    }

    private static let queue = DispatchQueue(label: "logind")

    private let socket: String

    /// Creates a client for the logind on the bus that has this socket.
    package init(socket: String = "/run/dbus/system_bus_socket") { self.socket = socket }

    /// Takes a lock that delays a shutdown until the descriptor is closed. It outlives restarts of logind and the bus.
    package func delayShutdown(who: String, why: String) async throws -> Descriptor {
        try await BusConnection.with(socket: self.socket, on: Self.queue) {
            try $0.call(.login, method: "Inhibit", ["shutdown", who, why, "delay"].map(BusValue.string)).descriptor()
        }
    }

    /// Returns `InhibitDelayMaxSec`: the time after which logind disregards the locks.
    package func delayMax() async throws -> Duration {
        try await BusConnection.with(socket: self.socket, on: Self.queue) {
            let arguments = [BusService.login.interface, "InhibitDelayMaxUSec"].map(BusValue.string)
            let answer = try $0.call(BusService.login.properties, method: "Get", arguments)
            try answer.enterVariant()
            return .microseconds(try answer.number("t") as UInt64)
        }
    }

    /// Passes on logind's announcements until the task is cancelled. `receive` is called on a thread of its own.
    /// - Throws: `BusError` if the connection fails, as it does when the bus restarts.
    package func watch(_ receive: @escaping @Sendable (Event) -> Void) async throws {
        let (interrupt, trigger) = try Descriptor.pipe()
        let login = BusService.login
        let member = "PrepareForShutdown"
        let rule = "type='signal',sender='\(login.name)',interface='\(login.interface)',member='\(member)'"
        try await withTaskCancellationHandler {
            try await BusConnection.with(socket: self.socket, on: DispatchQueue(label: "logind signals")) {
                try $0.call(.daemon, method: "AddMatch", [.string(rule)])
                receive(.subscribed)
                while let message = try $0.receive(interrupt: interrupt) {
                    guard message.isSignal(member, of: login), !message.isUnicast else { continue }
                    receive(try message.bool() ? .shutdownBegan : .shutdownCancelled)
                }
            }
        } onCancel: {
            try? trigger.writeAll([0])
        }
    }
}

extension LoginManager {
    /// The kubelet's settings for logind, which replace the installed file of the same name. The last name wins, and
    /// other packages have such files.
    package static let overridePath = "/run/systemd/logind.conf.d/zz-martlet.conf"
}
