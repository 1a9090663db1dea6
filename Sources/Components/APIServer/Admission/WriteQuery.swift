internal import APIRules
internal import KubernetesAPI
internal import Transport

/// Reads the options that all writes share.
enum WriteQuery {
    /// The `fieldValidation` mode for unknown and duplicate fields in a body.
    enum FieldValidation: String, CaseIterable {
        case ignore = "Ignore"
        case strict = "Strict"
        case warn = "Warn"
    }

    private static let kinds = ["POST": "CreateOptions", "PUT": "UpdateOptions", "PATCH": "PatchOptions"]

    /// Rejects a create, update or patch whose query has invalid options.
    /// - Throws: `Invalid` naming the method's options.
    static func check(_ request: ServerRequest) throws {
        guard let kind = Self.kinds[request.method] else { return }
        let query = request.query
        var errors: [FieldError] = []
        if request.method == "PATCH" { errors += Self.patchErrors(request) }
        errors += Self.fieldManagerErrors(query["fieldManager"] ?? "")
        errors += Self.dryRunErrors(query.dryRun)
        if let text = query["fieldValidation"], FieldValidation(rawValue: text) == nil {
            let supported = [""] + FieldValidation.allCases.map(\.rawValue)
            errors.append(.notSupported("fieldValidation", text, supported))
        }
        guard errors.isEmpty else { throw Self.invalid(kind, errors) }
    }

    private static func patchErrors(_ request: ServerRequest) -> [FieldError] {
        guard MediaRange(request.headers.first("content-type") ?? "")?.name != "application/apply-patch+yaml" else {
            guard request.query["fieldManager"] == nil else { return [] }
            return [.required("fieldManager", "is required for apply patch")]
        }
        guard request.query["force"] != nil else { return [] }
        return [.forbidden("force", "may not be specified for non-apply patch")]
    }

    /// True for a dry run, given validated options.
    static func isDryRun(_ values: [String]) -> Bool { !values.isEmpty }

    static func dryRunErrors(_ values: [String]) -> [FieldError] {
        guard values.contains(where: { $0 != "All" }) else { return [] }
        return [.notSupported("dryRun", .list(values), ["All"])]
    }

    /// Validates and returns the field manager name of a request.
    /// - Throws: `Invalid` naming the method's options, if the name is too long or not printable.
    static func fieldManager(_ name: String, method: String) throws -> String {
        let errors = Self.fieldManagerErrors(name)
        guard errors.isEmpty else { throw Self.invalid(Self.kinds[method] ?? "PatchOptions", errors) }
        return name
    }

    private static func fieldManagerErrors(_ name: String) -> [FieldError] {
        var errors: [FieldError] = []
        if name.utf8.count > FieldManagerKey.nameBytesMax {
            errors.append(.tooLong("fieldManager", max: FieldManagerKey.nameBytesMax))
        }
        var position = 0
        for scalar in name.unicodeScalars {
            if !FieldManagerKey.isPrintable(scalar) {
                let digits = String(scalar.value, radix: 16, uppercase: true)
                let code = "U+" + String(repeating: "0", count: max(0, 4 - digits.count)) + digits
                errors.append(.invalid("fieldManager", name, "invalid character \(code) (at position \(position))"))
            }
            position += UTF8.width(scalar)
        }
        return errors
    }

    /// Returns the `Invalid` error for a request's options.
    static func invalid(_ kind: String, _ errors: [FieldError]) -> StatusError {
        .invalid(GroupKind(group: "meta.k8s.io", kind: kind), "", errors)
    }

    /// The request's `fieldValidation` mode; invalid values were rejected earlier.
    static func fieldValidation(_ query: QueryParameters) -> FieldValidation {
        query["fieldValidation"].flatMap(FieldValidation.init(rawValue:)) ?? .warn
    }
}

extension QueryParameters {
    /// All values of the `dryRun` parameter.
    var dryRun: [String] { self.all("dryRun") }
}
