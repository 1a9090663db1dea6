extension IPFamily {
    /// The family as a Service names it.
    package var inService: CoreV1.IPFamily { self == .ipv4 ? .ipv4 : .ipv6 }

    /// The family as an EndpointSlice names it.
    package var addressType: DiscoveryV1.AddressType { self == .ipv4 ? .ipv4 : .ipv6 }
}
