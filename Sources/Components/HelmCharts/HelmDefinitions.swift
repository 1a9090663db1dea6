/// The CRDs of `helm.cattle.io/v1`.
package enum HelmDefinitions {
    package static let group = "helm.cattle.io"

    /// The `spec` of each CRD without its group, as YAML.
    package static var specs: [String] {
        let columns = [
            ("Repo", ".spec.repo"), ("Chart", ".spec.chart"), ("Version", ".spec.version"),
            ("TargetNamespace", ".spec.targetNamespace"),
            ("Ready", #".status.conditions[?(@.type=="Ready")].status"#),
        ].map { "{name: \($0), type: string, jsonPath: '\($1)'}" }
        let schema = Self.object(["spec": Self.object(Self.shared, Self.own), "status": Self.free])
        let charts = """
            scope: Namespaced
            names: {kind: HelmChart, plural: helmcharts, shortNames: [hc]}
            versions:
            - name: v1
              served: true
              storage: true
              subresources: {status: {}}
              additionalPrinterColumns: [\(columns.joined(separator: ", "))]
              schema: {openAPIV3Schema: \(schema)}
            """
        let configs = """
            scope: Namespaced
            names: {kind: HelmChartConfig, plural: helmchartconfigs, shortNames: [hcc]}
            versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: \(Self.object(["spec": Self.object(Self.shared)]))}
            """
        return [charts, configs]
    }

    private typealias Fields = KeyValuePairs<String, String>

    private static let text = "{type: string}"
    private static let flag = "{type: boolean}"
    private static let free = "{type: object, x-kubernetes-preserve-unknown-fields: true}"
    private static let reference = Self.object(["name": Self.text])

    private static func object(_ fields: Fields...) -> String {
        "{type: object, properties: {\(fields.joined().map { "\($0): \($1)" }.joined(separator: ", "))}}"
    }

    /// The fields that both kinds have.
    private static var shared: Fields {
        let keys = "{type: array, items: \(Self.text)}"
        let secret = Self.object(["name": Self.text, "keys": keys, "ignoreUpdates": Self.flag])
        return [
            "values": Self.free, "valuesContent": Self.text, "valuesSecrets": "{type: array, items: \(secret)}",
            "failurePolicy": "{type: string, enum: [abort, reinstall, retry]}",
            "serverSide": "{type: string, enum: ['true', 'false', auto]}", "forceConflicts": Self.flag,
        ]
    }

    private static var own: Fields {
        [
            "chart": Self.text, "chartContent": Self.text, "version": Self.text, "repo": Self.text, "repoCA": Self.text,
            "repoCAConfigMap": Self.reference, "authSecret": Self.reference, "authPassCredentials": Self.flag,
            "dockerRegistrySecret": Self.reference, "insecureSkipTLSVerify": Self.flag, "plainHTTP": Self.flag,
            "targetNamespace": Self.text, "createNamespace": Self.flag, "takeOwnership": Self.flag,
            "set": "{type: object, additionalProperties: {x-kubernetes-int-or-string: true}}",
            "driver": "{type: string, enum: [secret, configmap]}", "helmVersion": "{type: string, enum: [v3]}",
            "timeout": Self.text, "backOffLimit": "{type: integer, format: int32, minimum: 0}", "bootstrap": Self.flag,
            "jobImage": Self.text, "podSecurityContext": Self.free, "securityContext": Self.free,
        ]
    }
}
