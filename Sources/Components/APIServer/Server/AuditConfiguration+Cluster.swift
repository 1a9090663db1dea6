extension APIServer.AuditConfiguration {
    /// The audit log of `martlet up` unless flags say otherwise: who asked for what, and the answer's code, but no
    /// object, so that no secret gets into the log. It holds 1.1 GB at most, of the last 30 days.
    package static func cluster(path: String) -> APIServer.AuditConfiguration {
        var configuration = APIServer.AuditConfiguration(policy: Self.clusterPolicy, path: path)
        configuration.sizeBytesMax = 100 << 20
        configuration.backupsMax = 10
        configuration.ageDaysMax = 30
        return configuration
    }

    /// The default policy. It omits the cluster's routine traffic: reads and heartbeats of its own components, events,
    /// and health probes. It logs what users and their programs do, all requests for secrets or tokens, including those
    /// of nodes, and all requests that failed authentication.
    private static let clusterPolicy = """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        rules:
        - level: Metadata
          resources:
          - group: ""
            resources: [secrets, serviceaccounts/token]
        - level: None
          users: &components
          - system:kube-scheduler
          - system:kube-controller-manager
          - system:kube-proxy
          - system:kube-dns
          - system:martlet
          - system:martlet:ingress-controller
          verbs: [get, list, watch]
        - level: None
          users: *components
          resources:
          - group: coordination.k8s.io
            resources: [leases]
        - level: None
          userGroups: [system:nodes]
          verbs: [get, list, watch]
        - level: None
          userGroups: [system:nodes]
          resources:
          - group: coordination.k8s.io
            resources: [leases]
          - group: ""
            resources: [nodes/status, pods/status]
        - level: None
          resources:
          - group: ""
            resources: [events]
          - group: events.k8s.io
            resources: [events]
        - level: None
          nonResourceURLs: [/healthz*, /livez*, /readyz*, /version, /openapi/*]
        - level: Metadata
        """
}
