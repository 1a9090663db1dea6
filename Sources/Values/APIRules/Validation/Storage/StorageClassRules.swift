internal import KubernetesAPI
internal import Wire

/// Validation of StorageClasses and VolumeAttributesClasses.
enum StorageClassRules {
    private static let parametersMax = 512
    private static let parameterBytesMax = 256 << 10

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(StorageV1.StorageClass.self) { storageClass in
            Self.driverErrors(storageClass.provisioner, "provisioner") + Self.parameterErrors(storageClass.parameters)
                + Check.oneOf(ifSet: storageClass.reclaimPolicy, [.delete, .retain], "reclaimPolicy")
                + Check.oneOf(
                    ifSet: storageClass.volumeBindingMode,
                    [.immediate, .waitForFirstConsumer],
                    "volumeBindingMode"
                )
                + Self.errors(storageClass.allowedTopologies, "allowedTopologies")
        }
        table.always(StorageV1.VolumeAttributesClass.self) { attributes in
            let errors = Self.driverErrors(attributes.driverName, "driverName")
            guard attributes.parameters.isEmpty else { return errors + Self.parameterErrors(attributes.parameters) }
            return errors + [.required("parameters", "must contain at least one key/value pair")]
        }
    }

    private static func driverErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        Check.name(required: name.lowercased(), path, NameRules.qualifiedName)
    }

    private static func errors(_ terms: [CoreV1.TopologySelectorTerm], _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        var seen: Set<[String: TextSet]> = []
        for (index, term) in terms.enumerated() {
            let place = path.index(index).child("matchLabelExpressions")
            var values: [String: TextSet] = [:]
            for (index, requirement) in term.matchLabelExpressions.enumerated() {
                let place = place.index(index)
                if requirement.values.isEmpty { errors.append(.required(place.child("values"))) }
                errors += Check.unique(
                    requirement.values.enumerated().map { ($1, place.child("values").index($0)) }
                )
                errors += Check.name(requirement.key, at: place.child("key"), rule: NameRules.qualifiedName)
                if values.updateValue(TextSet(requirement.values), forKey: requirement.key) != nil {
                    errors.append(.duplicate(place.child("key"), .string(requirement.key)))
                }
            }
            if !seen.insert(values).inserted { errors.append(.duplicate(place, .string(""))) }
        }
        return errors
    }

    private static func parameterErrors(_ parameters: [String: String]) -> [FieldError] {
        let path: FieldPath = "parameters"
        guard parameters.count <= Self.parametersMax else { return [.tooLong(path, max: Self.parametersMax)] }
        var errors: [FieldError] = []
        if parameters[""] != nil { errors.append(.invalid(path, "", "field can not be empty.")) }
        let bytes = parameters.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
        if bytes > Self.parameterBytesMax { errors.append(.tooLong(path, max: Self.parameterBytesMax)) }
        return errors
    }
}
