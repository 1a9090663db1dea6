internal import Dispatch

/// The runtime configuration of firewalld (firewalld.dbus(5)).
package enum FirewalldClient {
    private static let queue = DispatchQueue(label: "firewalld")
    private static let policies = BusService(
        name: "org.fedoraproject.FirewallD1",
        interface: "org.fedoraproject.FirewallD1.policy"
    )

    /// Takes a policy out of force by removing its ingress zones. Only a reload could delete it.
    package static func deactivate(policy: String) async throws {
        let settings = BusValue.array(of: "{sv}", [.entry("ingress_zones", .variant(.strings([])))])
        try await BusConnection.with(socket: "/run/dbus/system_bus_socket", on: Self.queue) {
            _ = try $0.call(Self.policies, method: "setPolicySettings", [.string(policy), settings])
        }
    }
}
