internal import KubernetesAPI

/// The flow schemas and priority levels that every cluster has.
enum FlowTable {
    /// The names of the mandatory objects, whose changes by users are always reverted.
    static let mandatory: Set<String> = ["exempt", "catch-all"]
    /// The annotation that keeps an object in sync with this table until a user turns it off.
    static let autoupdate = "apf.kubernetes.io/autoupdate-spec"

    private static let everybody = [Self.group("system:unauthenticated"), Self.group("system:authenticated")]
    private static let controllers = Self.user("system:kube-controller-manager")
    private static let systemAccounts = Self.account("kube-system", "*")
    private static let leases = Self.rule(
        ["get", "create", "update"],
        group: "coordination.k8s.io",
        resources: ["leases"]
    )

    static var levels: [FlowControlV1.PriorityLevelConfiguration] {
        [
            Self.level("exempt") {
                $0.type = .exempt
                $0.exempt = FlowControlV1.ExemptPriorityLevelConfiguration {
                    $0.nominalConcurrencyShares = 0
                    $0.lendablePercent = 0
                }
            },
            Self.limited("catch-all", shares: 5, lendable: 0),
            Self.limited("global-default", shares: 20, lendable: 50, queues: 128, hand: 6),
            Self.limited("leader-election", shares: 10, lendable: 0, queues: 16, hand: 4),
            Self.limited("node-high", shares: 40, lendable: 25, queues: 64, hand: 6),
            Self.limited("system", shares: 30, lendable: 33, queues: 64, hand: 6),
            Self.limited("workload-high", shares: 40, lendable: 50, queues: 128, hand: 6),
            Self.limited("workload-low", shares: 100, lendable: 90, queues: 128, hand: 6),
        ]
    }

    static var schemas: [FlowControlV1.FlowSchema] {
        let all = Self.rule(["*"], group: "*", resources: ["*"], isAlsoCluster: true)
        func whole(
            _ name: String,
            level: String,
            precedence: Int32,
            method: FlowControlV1.FlowDistinguisherMethodType,
            subjects: [FlowControlV1.Subject]
        ) -> FlowControlV1.FlowSchema {
            Self.schema(
                name,
                level: level,
                precedence: precedence,
                method: method,
                subjects: subjects,
                rules: [all],
                paths: (["*"], ["*"])
            )
        }
        let nodes = Self.rule(["*"], group: "", resources: ["nodes", "nodes/status"], isAlsoCluster: true)
        let electors = [Self.controllers, Self.user("system:kube-scheduler"), Self.systemAccounts]
        let accounts = [Self.group("system:serviceaccounts")]
        let kubelets = [Self.group("system:nodes")]
        let probes = (["get"], ["/healthz", "/readyz", "/livez"])
        let kubeletLeases = Self.rule(["*"], group: "coordination.k8s.io", resources: ["leases"])
        return [
            whole("exempt", level: "exempt", precedence: 1, method: .unset, subjects: [Self.group("system:masters")]),
            Self.schema(
                "probes",
                level: "exempt",
                precedence: 2,
                method: .unset,
                subjects: Self.everybody,
                rules: [],
                paths: probes
            ),
            Self.schema(
                "system-leader-election",
                level: "leader-election",
                precedence: 100,
                method: .byUser,
                subjects: electors,
                rules: [Self.leases]
            ),
            Self.schema(
                "system-node-high",
                level: "node-high",
                precedence: 400,
                method: .byUser,
                subjects: kubelets,
                rules: [nodes, kubeletLeases]
            ),
            whole("system-nodes", level: "system", precedence: 500, method: .byUser, subjects: kubelets),
            whole(
                "kube-controller-manager",
                level: "workload-high",
                precedence: 800,
                method: .byNamespace,
                subjects: [Self.controllers]
            ),
            whole(
                "kube-scheduler",
                level: "workload-high",
                precedence: 800,
                method: .byNamespace,
                subjects: [Self.user("system:kube-scheduler")]
            ),
            whole(
                "kube-system-service-accounts",
                level: "workload-high",
                precedence: 900,
                method: .byNamespace,
                subjects: [Self.systemAccounts]
            ),
            whole("service-accounts", level: "workload-low", precedence: 9_000, method: .byUser, subjects: accounts),
            whole(
                "global-default",
                level: "global-default",
                precedence: 9_900,
                method: .byUser,
                subjects: Self.everybody
            ),
            whole("catch-all", level: "catch-all", precedence: 10_000, method: .byUser, subjects: Self.everybody),
        ]
    }
}
