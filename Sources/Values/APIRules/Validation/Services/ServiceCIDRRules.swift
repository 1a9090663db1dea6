internal import Core
internal import Documents
internal import KubernetesAPI
internal import Wire

/// Validation of ServiceCIDRs and IPAddresses (KEP-1880).
enum ServiceCIDRRules {
    private static let path: FieldPath = "spec.cidrs"

    static func register(_ table: inout ValidationRules.Registration) {
        table.onCreate(NetworkingV1.ServiceCIDR.self) { Self.errors($0.spec.cidrs) }
        table.onUpdate(NetworkingV1.ServiceCIDR.self) { Self.errors($0.spec.cidrs, from: $1.spec.cidrs) }
        table.always(NetworkingV1.IPAddress.self) { Self.errors(ofParent: $0.spec.parentRef, at: "spec.parentRef") }
    }

    /// The rule for the name of an IPAddress, which is unique only if an address has one spelling.
    static func addressName(_ name: String) -> [String] { Check.canonicalAddress(name, FieldPath()).map(\.detail) }

    private static func errors(_ cidrs: [String]) -> [FieldError] {
        if cidrs.isEmpty { return [.required(Self.path, "at least one CIDR required")] }
        if cidrs.count > 2 {
            let shown = BadValue.json(["CIDRs": .array(cidrs.map { .string($0) })])
            return [.invalid(Self.path, shown, "may only hold up to 2 values")]
        }
        let errors = cidrs.enumerated().flatMap { Check.canonicalNetwork($1, Self.path.index($0)) }
        let families = cidrs.compactMap { AddressText(range: $0)?.address.family }
        guard Set(families).count < families.count else { return errors }
        let detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        return errors + [.invalid(Self.path, .list(cidrs), detail)]
    }

    /// The only change that is allowed adds a range of the other family.
    private static func errors(_ cidrs: [String], from old: [String]) -> [FieldError] {
        let isExtended = old.count == 1 && cidrs.count == 2
        guard isExtended || cidrs.count == old.count else {
            return [.invalid(Self.path, .list(cidrs), Check.immutable)]
        }
        let changes = old.indices.filter { cidrs[$0] != old[$0] }
            .map { FieldError.invalid(Self.path.index($0), cidrs[$0], Check.immutable) }
        return isExtended ? changes + Self.errors(cidrs) : changes
    }

    private static func errors(ofParent parent: NetworkingV1.ParentReference?, at path: FieldPath) -> [FieldError] {
        guard let parent else { return Check.missing(path) }
        var errors = Check.name(unlessEmpty: parent.group, path.child("group"), NameRules.dnsSubdomain)
        errors += Check.name(declaredRequired: parent.resource, path.child("resource"), NameRules.pathSegment)
        errors += Check.name(declaredRequired: parent.name, path.child("name"), NameRules.pathSegment)
        return errors + Check.name(unlessEmpty: parent.namespace, path.child("namespace"), NameRules.pathSegment)
    }
}
