internal import Core
internal import KubernetesAPI
internal import Wire

/// An IP address or a CIDR in any form that Kubernetes once accepted, and what is wrong with that form (KEP-4858).
///
/// Programs disagree about such forms: `010.0.0.1` is 8.0.0.1 to the C library, and 10.0.0.1 to Kubernetes.
struct AddressText {
    /// An ambiguous form, with the detail of its error.
    enum Problem: String {
        case zeros = "must not have leading 0s"
        case mapped = "must not be an IPv4-mapped IPv6 address"
        case zerosInRange = "must not have leading 0s in IP or prefix length"
        case mappedRange = "must not have an IPv4-mapped IPv6 address"
        case hostBits = "must not have bits set beyond the prefix length"
    }

    /// The address that Kubernetes takes the text for.
    let address: IPAddress
    /// The range that Kubernetes takes the text for; nil for a single address.
    let range: CIDR?
    let problem: Problem?

    /// The form that every program reads alike (RFC 5952).
    var canonical: String { self.range?.description ?? self.address.description }

    /// Reads an address; nil if the text is none.
    init?(address text: String) {
        let plain = IPAddress(text)
        guard let address = plain ?? IPAddress(Self.withoutZeros(text)) else { return nil }
        self.address = address
        self.range = nil
        self.problem = plain == nil ? .zeros : address.isIPv4 && text.contains(":") ? .mapped : nil
    }

    /// Reads a CIDR; nil if the text is none.
    init?(range text: String) {
        guard let written = CIDR(Self.withoutZeros(text)), let address = IPAddress(written.address.description) else {
            return nil
        }
        self.address = address
        self.range = (CIDR(address: address, prefixLength: address.family.bits - written.hostBits) ?? written).masked
        if CIDR(strict: text) == nil {
            self.problem = .zerosInRange
        } else {
            self.problem = written.address.isMapped ? .mappedRange : written == written.masked ? nil : .hostBits
        }
    }

    /// Removes the errors about ambiguous forms that do not count: those of values that the stored object has too,
    /// and those that only `StrictIPCIDRValidation` makes. No component reads leading zeros, so they always count.
    /// - Parameter stored: returns the errors of the stored object; it is only called if they matter.
    static func excusing(
        _ errors: [FieldError],
        of schema: MessageSchema,
        features: FeatureGates,
        stored: () -> [FieldError] = { [] }
    ) -> [FieldError] {
        func isOfForm(_ error: FieldError) -> Bool {
            Problem(rawValue: error.detail) != nil || error.detail.hasPrefix(Check.notCanonical)
        }
        guard errors.contains(where: isOfForm) else { return errors }
        let known = Set(stored().filter(isOfForm).map(\.value))
        let wasAlwaysStrict = schema == NetworkingV1.ServiceCIDR.schema || schema == NetworkingV1.IPAddress.schema
        let isStrict = wasAlwaysStrict || features.has(.strictIPCIDRValidation)
        let allowed: [Problem?] = isStrict ? [] : [.mapped, .mappedRange, .hostBits]
        return errors.filter { error in
            !isOfForm(error) || !known.contains(error.value) && !allowed.contains(Problem(rawValue: error.detail))
        }
    }

    /// Drops the leading zeros of every number in the text.
    private static func withoutZeros(_ text: String) -> String {
        var bytes = [UInt8]()
        var start = 0
        for byte in text.utf8 {
            let isSeparator = ".:/".utf8.contains(byte)
            if !isSeparator, bytes.count == start + 1, bytes.last == UInt8(ascii: "0") { bytes.removeLast() }
            bytes.append(byte)
            if isSeparator { start = bytes.count }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
