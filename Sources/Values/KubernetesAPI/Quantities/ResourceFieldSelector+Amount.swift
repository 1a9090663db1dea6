extension CoreV1.ResourceFieldSelector {
    /// The container's request or limit for the resource, in units of the divisor and rounded up; nil for an unknown
    /// resource.
    ///
    /// - Parameter unlimited: returns the available amount of a resource for which the container sets no limit.
    package func amount(in container: CoreV1.Container, unlimited: (String) -> Quantity) -> String? {
        let parts = self.resource.split(separator: ".", maxSplits: 1)
        guard parts.count == 2, parts[0] == "limits" || parts[0] == "requests" else { return nil }
        let name = String(parts[1])
        let isLimit = parts[0] == "limits"
        let asked = isLimit ? container.resources.limits[name] : container.resources.requests[name]
        let amount = asked?.amount ?? (isLimit ? unlimited(name) : .zero)
        let divisor = self.divisor.amount.isZero ? Quantity(1) : self.divisor.amount
        let scale = name == "cpu" ? -3 : 0
        let units = divisor.scaled(to: scale)
        guard units > 0 else { return nil }
        let (quotient, remainder) = amount.scaled(to: scale).quotientAndRemainder(dividingBy: units)
        return "\(quotient + (remainder > 0 ? 1 : 0))"
    }
}
