extension DiscoveryV1.AddressType {
    /// Addresses of IPv4, which the schema does not list among the values.
    package static var ipv4: Self { Self(rawValue: "IPv4") }
    /// Addresses of IPv6, which the schema does not list among the values.
    package static var ipv6: Self { Self(rawValue: "IPv6") }
}
