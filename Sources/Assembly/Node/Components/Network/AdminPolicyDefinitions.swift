internal import DesiredObjects
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The CRDs of `policy.networking.k8s.io/v1alpha1` (`--admin-network-policy`). They have the same fields as those of
/// the Network Policy API project, which may replace them. Only the peer `domainNames` is left out, because it is not
/// enforced.
enum AdminPolicyDefinitions {
    /// Creates the missing CRDs, and leaves existing ones unchanged.
    static func install(_ client: KubernetesClient) async throws {
        try await client.installDefinitions(
            [Self.admin, Self.baseline],
            group: "policy.networking.k8s.io",
            approval: "https://github.com/kubernetes-sigs/network-policy-api/pull/30"
        )
    }

    private static let selector = """
        {type: object, x-kubernetes-map-type: atomic, properties: {\
        matchLabels: {type: object, additionalProperties: {type: string}}, \
        matchExpressions: {type: array, items: {type: object, required: [key, operator], properties: {\
        key: {type: string}, operator: {type: string, enum: [In, NotIn, Exists, DoesNotExist]}, \
        values: {type: array, items: {type: string}}}}}}}
        """
    private static let pods = """
        namespaces: \(Self.selector), pods: {type: object, required: [namespaceSelector, podSelector], \
        properties: {namespaceSelector: \(Self.selector), podSelector: \(Self.selector)}}
        """
    private static let addresses = """
        nodes: \(Self.selector), networks: {type: array, minItems: 1, maxItems: 25, x-kubernetes-list-type: set, \
        items: {type: string, maxLength: 43, format: cidr}}
        """
    private static let number = "{type: integer, format: int32, minimum: 1, maximum: 65535}"
    private static let transport = "protocol: {type: string, default: TCP, enum: [TCP, UDP, SCTP]}"
    private static let port = Self.oneOf(
        """
        namedPort: {type: string}, \
        portNumber: {type: object, required: [port], properties: {\(Self.transport), port: \(Self.number)}}, \
        portRange: {type: object, required: [start, end], \
        properties: {\(Self.transport), start: \(Self.number), end: \(Self.number)}, \
        x-kubernetes-validations: [{rule: self.start < self.end, message: start must be less than end}]}
        """
    )
    private static let status = """
        {type: object, properties: {conditions: {type: array, x-kubernetes-list-type: map, \
        x-kubernetes-list-map-keys: [type], items: {type: object, required: [type, status], properties: {\
        type: {type: string}, status: {type: string}, reason: {type: string}, message: {type: string}, \
        observedGeneration: {type: integer, format: int64}, lastTransitionTime: {type: string, format: date-time}}}}}}
        """
    private static let age = "{name: Age, type: date, jsonPath: .metadata.creationTimestamp}"

    /// The schema of an object that has exactly one of some properties.
    private static func oneOf(_ properties: String) -> String {
        "{type: object, minProperties: 1, maxProperties: 1, properties: {\(properties)}}"
    }

    /// The properties that the specs of both kinds have.
    private static func subjectAndRules(actions: String) -> String {
        func rules(_ field: String, peers: String, more: String = "") -> String {
            """
            {type: array, maxItems: 100, items: {type: object, required: [action, \(field)], \(more) properties: {\
            name: {type: string, maxLength: 100}, action: {type: string, enum: [\(actions)]}, \
            \(field): {type: array, minItems: 1, maxItems: 100, items: \(Self.oneOf(peers))}, \
            ports: {type: array, minItems: 1, maxItems: 100, items: \(Self.port)}}}}
            """
        }
        let nameless = """
            x-kubernetes-validations: [{message: nodes and networks have no named ports, rule: "!has(self.ports) || \
            !self.to.exists(p, has(p.nodes) || has(p.networks)) || !self.ports.exists(p, has(p.namedPort))"}],
            """
        let egress = rules("to", peers: "\(Self.pods), \(Self.addresses)", more: nameless)
        return "subject: \(Self.oneOf(Self.pods)), ingress: \(rules("from", peers: Self.pods)), egress: \(egress)"
    }

    private static let admin = """
        names: {kind: AdminNetworkPolicy, plural: adminnetworkpolicies, shortNames: [anp]}
        scope: Cluster
        versions:
        - name: v1alpha1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns: [{name: Priority, type: integer, jsonPath: .spec.priority}, \(Self.age)]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                status: \(Self.status)
                spec:
                  type: object
                  required: [priority, subject]
                  properties: {priority: {type: integer, format: int32, minimum: 0, maximum: 1000}, \
        \(Self.subjectAndRules(actions: "Allow, Deny, Pass"))}
        """

    private static let baseline = """
        names: {kind: BaselineAdminNetworkPolicy, plural: baselineadminnetworkpolicies, shortNames: [banp]}
        scope: Cluster
        versions:
        - name: v1alpha1
          served: true
          storage: true
          subresources: {status: {}}
          additionalPrinterColumns: [\(Self.age)]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              x-kubernetes-validations:
              - {rule: self.metadata.name == 'default', message: there is only one and its name is default}
              properties:
                status: \(Self.status)
                spec:
                  type: object
                  required: [subject]
                  properties: {\(Self.subjectAndRules(actions: "Allow, Deny"))}
        """
}
