internal import KubernetesAPI
internal import Wire

extension Check {
    private static let reasonForm =
        "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric "
        + "characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or "
        + "'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is "
        + "'[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')"

    /// Validates a list of standard conditions.
    static func conditions(_ conditions: [MetaV1.Condition], _ path: FieldPath) -> [FieldError] {
        var errors = Self.unique(conditions.enumerated().map { ($1.type, path.index($0)) })
        for (index, condition) in conditions.enumerated() {
            let place = path.index(index)
            errors += Self.name(condition.type, at: place.child("type"), rule: NameRules.qualifiedName)
            errors += Self.oneOf(ifSet: condition.status, [.false, .true, .unknown], place.child("status"))
            if condition.observedGeneration < 0 {
                let value = BadValue.integer(condition.observedGeneration)
                errors.append(
                    .invalid(place.child("observedGeneration"), value, "must be greater than or equal to zero")
                )
            }
            if condition.lastTransitionTime == MetaV1.Time() {
                errors.append(.required(place.child("lastTransitionTime")))
            }
            errors += Self.name(required: condition.reason, place.child("reason")) {
                Self.isReason($0.utf8) ? [] : [Self.reasonForm]
            }
            errors += Self.bytes(condition.reason, max: 1024, place.child("reason"))
            errors += Self.bytes(condition.message, max: 32 * 1024, place.child("message"))
        }
        return errors
    }

    /// Limits the length of a text in bytes.
    static func bytes(_ text: String, max: Int, _ path: FieldPath) -> [FieldError] {
        text.utf8.count > max ? [.tooLong(path, max: max)] : []
    }

    /// True for an ASCII letter, a digit or an underscore.
    static func isWordByte(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20) || "_0123456789".utf8.contains(byte)
    }

    private static func isReason(_ bytes: String.UTF8View) -> Bool {
        guard let first = bytes.first, let last = bytes.last, !"_,:0123456789".utf8.contains(first) else {
            return false
        }
        return Self.isWordByte(last) && bytes.allSatisfy { Self.isWordByte($0) || ",:".utf8.contains($0) }
    }
}
