internal import Core
internal import KubernetesAPI
internal import Wire

/// Validation of service endpoints.
enum EndpointRules {
    private static let endpointsMax = 1000
    private static let portsMax = 20_000
    private static let addressesMax = 100
    private static let hintsMax = 8

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(DiscoveryV1.EndpointSlice.self) { slice in
            var errors = Check.oneOf(slice.addressType, supported: [.fqdn, .ipv4, .ipv6], at: "addressType").declarative
            errors += Self.errors(slice.ports, "ports")
            return errors + Self.errors(in: slice.endpoints, type: slice.addressType, at: "endpoints")
        }
        table.always(CoreV1.Endpoints.self) { endpoints in
            endpoints.subsets.enumerated().flatMap { index, subset in
                Self.errors(subset, FieldPath("subsets").index(index))
            }
        }
    }

    private static func errors(
        in endpoints: [DiscoveryV1.Endpoint],
        type: DiscoveryV1.AddressType,
        at path: FieldPath
    ) -> [FieldError] {
        if endpoints.count > Self.endpointsMax {
            return [.tooMany(path, count: endpoints.count, max: Self.endpointsMax)]
        }
        return endpoints.enumerated().flatMap { index, endpoint -> [FieldError] in
            let place = path.index(index).child("addresses")
            if endpoint.addresses.isEmpty { return Check.missing(place) }
            if endpoint.addresses.count > Self.addressesMax {
                return [.tooMany(place, count: endpoint.addresses.count, max: Self.addressesMax)]
            }
            return endpoint.addresses.enumerated().flatMap { addressIndex, address in
                Self.errors(in: address, type: type, at: addressIndex, of: place)
            } + Self.nameErrors(endpoint, path.index(index))
        }
    }

    private static func nameErrors(_ endpoint: DiscoveryV1.Endpoint, _ path: FieldPath) -> [FieldError] {
        var errors = Check.name(ifSet: endpoint.nodeName, path.child("nodeName"), NameRules.dnsSubdomain)
        errors += Check.name(ifSet: endpoint.hostname, path.child("hostname"), NameRules.dnsLabel)
        guard let hints = endpoint.hints else { return errors }
        let zones = hints.forZones.map(\.name)
        let nodes = hints.forNodes.map(\.name)
        errors += Self.hintErrors(zones, at: path.child("hints.forZones"), rule: NameRules.labelValue)
        return errors + Self.hintErrors(nodes, at: path.child("hints.forNodes"), rule: NameRules.dnsSubdomain)
    }

    private static func hintErrors(_ names: [String], at path: FieldPath, rule: (String) -> [String]) -> [FieldError] {
        guard names.count <= Self.hintsMax else { return Check.count(names, max: Self.hintsMax, path) }
        let hints = names.enumerated().map { (value: $1, path: path.index($0).child("name")) }
        return Check.unique(hints) + hints.flatMap { Check.name($0.value, at: $0.path, rule: rule) }
    }

    private static func errors(
        in address: String,
        type: DiscoveryV1.AddressType,
        at index: Int,
        of list: FieldPath
    ) -> [FieldError] {
        let path = list.index(index)
        switch type {
        case .ipv4, .ipv6:
            var errors = type == .ipv4 ? Check.ipAddress(address, path) : Check.canonicalAddress(address, path)
            guard let family = AddressText(address: address)?.address.family else { return errors }
            if errors.isEmpty, family.addressType != type {
                errors.append(.invalid(list, address, "must be an \(type) address"))
            }
            // The error about an ambiguous form may be excused, and must not hide this one.
            return errors + Check.nonSpecialAddress(address, path)
        case .fqdn: return Check.name(address, at: path, rule: NameRules.dnsSubdomain)
        default: return []
        }
    }

    private static func errors(_ ports: [DiscoveryV1.EndpointPort], _ path: FieldPath) -> [FieldError] {
        if ports.count > Self.portsMax { return [.tooMany(path, count: ports.count, max: Self.portsMax)] }
        var names: TextSet = []
        return ports.enumerated().flatMap { index, port -> [FieldError] in
            let place = path.index(index)
            let name = port.name ?? ""
            var errors = name.isEmpty ? [] : Check.name(name, at: place.child("name"), rule: NameRules.dnsLabel)
            if !names.insert(name).inserted { errors.append(.duplicate(place.child("name"), .string(name))) }
            return errors + Check.oneOf(ifSet: port.protocol, [.sctp, .tcp, .udp], place.child("protocol"))
                + Check.name(ifSet: port.appProtocol, place.child("appProtocol"), NameRules.qualifiedName)
        }
    }

    private static func errors(_ subset: CoreV1.EndpointSubset, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if subset.addresses.isEmpty, subset.notReadyAddresses.isEmpty {
            errors.append(.required(path, "must specify `addresses` or `notReadyAddresses`"))
        }
        for (name, addresses) in [("addresses", subset.addresses), ("notReadyAddresses", subset.notReadyAddresses)] {
            for (index, address) in addresses.enumerated() {
                let place = path.child(name).index(index)
                errors += Check.ipAddress(address.ip, place.child("ip"))
                errors += Check.name(unlessEmpty: address.hostname, place.child("hostname"), NameRules.dnsLabel)
                errors += Check.name(ifSet: address.nodeName, place.child("nodeName"), NameRules.dnsSubdomain)
                errors += Check.nonSpecialAddress(address.ip, place.child("ip"))
            }
        }
        let ports = subset.ports
        for (index, port) in ports.enumerated() {
            let place = path.child("ports").index(index)
            if port.name.isEmpty, ports.count > 1 { errors.append(.required(place.child("name"))) }
            errors += Check.name(unlessEmpty: port.name, place.child("name"), NameRules.dnsLabel)
            errors += Check.portNumber(port.port, place.child("port"))
            errors += Check.oneOf(port.protocol, supported: [.sctp, .tcp, .udp], at: place.child("protocol"))
            errors += Check.name(ifSet: port.appProtocol, place.child("appProtocol"), NameRules.qualifiedName)
        }
        return errors
    }
}
