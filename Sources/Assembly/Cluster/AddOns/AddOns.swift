/// The built-in add-ons with their settings. To add one, conform it to `AddOn` and add it to each list in this file
/// and to `NodeFlags`.
struct AddOns: Hashable, Sendable {
    var dns = DNSAddOn()
    var volumes = VolumesAddOn()
    var ingress = IngressAddOn()
    var balancer = BalancerAddOn()
    var firewall = FirewallAddOn()

    var all: [any AddOn] { [self.dns, self.volumes, self.ingress, self.balancer, self.firewall] }

    /// The keys of all add-ons in the configuration file.
    static var settings: [Setting] { Self().all.flatMap { type(of: $0).settings } }
}

extension NodeFlags {
    /// Returns the add-ons' checked settings. Throws `BootstrapError` for a value that does not fit the other options.
    func addOns(in options: ClusterOptions) throws -> AddOns {
        try AddOns(
            dns: self.dns.addOn(in: options),
            volumes: self.volumes.addOn,
            ingress: self.ingress.addOn(),
            balancer: self.balancer.addOn(in: options),
            firewall: self.firewall.addOn
        )
    }
}
