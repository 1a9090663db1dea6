internal import KubernetesAPI
internal import Wire

/// Validation of IngressClasses.
enum IngressClassRules {
    private static let controllerBytesMax = 250

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(NetworkingV1.IngressClass.self) { ingressClass in
            let spec = ingressClass.spec
            let path = FieldPath("spec")
            let place = path.child("controller")
            var errors: [FieldError] = []
            if spec.controller.utf8.count > Self.controllerBytesMax {
                errors.append(.tooLong(place, max: Self.controllerBytesMax))
            }
            errors += Check.domainPath(spec.controller, place)
            return errors + (spec.parameters.map { Self.errors($0, path.child("parameters")) } ?? [])
        }
    }

    private static func errors(
        _ parameters: NetworkingV1.IngressClassParametersReference,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors: [FieldError] = []
        if let group = parameters.apiGroup {
            errors += Check.name(group, at: path.child("apiGroup"), rule: NameRules.dnsSubdomain)
        }
        for (field, value) in [("kind", parameters.kind), ("name", parameters.name)] {
            let place = path.child(field)
            errors +=
                value.isEmpty
                ? [.required(place)] : Check.name(value, at: place, rule: NameRules.pathSegment)
        }
        let place = path.child("namespace")
        switch (parameters.scope, parameters.namespace) {
        case (nil, _): errors.append(.required(path.child("scope")))
        case ("Namespace", nil): errors.append(.required(place, "`parameters.scope` is set to 'Namespace'"))
        case ("Namespace", let namespace?): errors += Check.name(namespace, at: place, rule: NameRules.dnsLabel)
        case ("Cluster", nil): break
        case ("Cluster", _): errors.append(.forbidden(place, "`parameters.scope` is set to 'Cluster'"))
        case (let scope?, _): errors.append(.notSupported(path.child("scope"), scope, ["Cluster", "Namespace"]))
        }
        return errors
    }
}
