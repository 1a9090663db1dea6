/// An interface of a D-Bus object, and the service that has the object.
struct BusService: Sendable {
    static let daemon = BusService(name: "org.freedesktop.DBus", interface: "org.freedesktop.DBus")
    static let login = BusService(name: "org.freedesktop.login1", interface: "org.freedesktop.login1.Manager")
    static let manager = BusService(name: "org.freedesktop.systemd1", interface: "org.freedesktop.systemd1.Manager")

    let name: String
    let interface: String

    /// The path of the service's main object.
    var path: String { "/" + self.name.replacing(".", with: "/") }

    /// The standard interface for the same object's properties.
    var properties: BusService { BusService(name: self.name, interface: "org.freedesktop.DBus.Properties") }
}
