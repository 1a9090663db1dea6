internal import ArgumentParser

/// The built-in add-ons with their settings. To add one, conform it to `AddOn` and add it to each list in this type.
struct AddOns: Hashable, Sendable {
    /// The flags of all add-ons.
    struct Flags: ParsableArguments {
        @OptionGroup(title: "DNS") var dns: DNSAddOn.Flags
        @OptionGroup(title: "Volumes") var volumes: VolumesAddOn.Flags
        @OptionGroup(title: "Ingress") var ingress: IngressAddOn.Flags
        @OptionGroup(title: "Load balancers") var balancer: BalancerAddOn.Flags
        @OptionGroup(title: "Firewall") var firewall: FirewallAddOn.Flags

        /// Returns the checked settings. Throws `BootstrapError` for a value that does not fit the other options.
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

    var dns = DNSAddOn()
    var volumes = VolumesAddOn()
    var ingress = IngressAddOn()
    var balancer = BalancerAddOn()
    var firewall = FirewallAddOn()

    var all: [any AddOn] { [self.dns, self.volumes, self.ingress, self.balancer, self.firewall] }

    /// The keys of all add-ons in the configuration file.
    static var settings: [Setting] { Self().all.flatMap { type(of: $0).settings } }
}
