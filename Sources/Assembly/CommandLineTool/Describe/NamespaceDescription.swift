internal import KubernetesAPI

/// `kubectl describe namespace`, with what limits it.
struct NamespaceDescription {
    var namespace: CoreV1.Namespace
    var quotas: [CoreV1.ResourceQuota]
    var limits: [CoreV1.LimitRange]

    func text() -> String {
        var out = Description()
        out.head(self.namespace.metadata)
        out.line(0, "Status:", self.namespace.status.phase.rawValue)
        if !self.namespace.status.conditions.isEmpty {
            let rows = self.namespace.status.conditions.map { condition in
                let time = Describing.date(condition.lastTransitionTime)
                return [condition.type.rawValue, condition.status.rawValue, time, condition.reason, condition.message]
            }
            out.line(0, "Conditions:")
            let rules = ["----", "------", "------------------", "------", "-------"]
            let header = ["Type", "Status", "LastTransitionTime", "Reason", "Message"]
            out.rows(header, [rules] + rows, underlined: false)
        }
        out.line(0, "")
        self.writeQuotas(&out)
        out.line(0, "")
        self.writeLimits(&out)
        return out.formatted
    }

    private func writeQuotas(_ out: inout Description) {
        guard !self.quotas.isEmpty else { return out.line(0, "No resource quota.") }
        out.line(0, "Resource Quotas")
        for quota in self.quotas.sorted(by: { $0.metadata.name < $1.metadata.name }) {
            out.line(1, "Name:", quota.metadata.name)
            if !quota.spec.scopes.isEmpty {
                let scopes = quota.spec.scopes.map(\.rawValue).sorted()
                out.line(1, "Scopes:", scopes.joined(separator: ", "))
                for scope in scopes {
                    if let meaning = Self.scopes[scope] { out.line(1, "* \(meaning)") }
                }
            }
            let rows = Self.usage(of: quota)
            out.rows(["Resource", "Used", "Hard"], [["--------", "---", "---"]] + rows, underlined: false)
        }
    }

    private func writeLimits(_ out: inout Description) {
        guard !self.limits.isEmpty else { return out.line(0, "No LimitRange resource.") }
        out.line(0, "Resource Limits")
        Self.write(self.limits.flatMap(\.spec.limits), indent: " ", into: &out)
    }

    fileprivate static func usage(of quota: CoreV1.ResourceQuota) -> [[String]] {
        quota.status.hard.sorted { $0.key < $1.key }.map { [$0, quota.status.used[$0]?.string ?? "0", $1.string] }
    }

    fileprivate static func write(_ items: [CoreV1.LimitRangeItem], indent: String, into out: inout Description) {
        let header = [
            indent + "Type", "Resource", "Min", "Max", "Default Request", "Default Limit", "Max Limit/Request Ratio",
        ]
        let rules = [indent + "----"] + header.dropFirst().map { String(repeating: "-", count: $0.count) }
        let rows = items.flatMap { item -> [[String]] in
            let limits = [item.min, item.max, item.defaultRequest, item.`default`, item.maxLimitRequestRatio]
            return Set(limits.flatMap(\.keys)).sorted().map { name in
                [indent + item.type.rawValue, name] + limits.map { $0[name]?.string ?? "-" }
            }
        }
        out.rows(header, [rules] + rows, level: 0, underlined: false)
    }

    fileprivate static let scopes = [
        "Terminating": "Matches all pods that have an active deadline. These pods have a limited lifespan on a node "
            + "before being actively terminated by the system.",
        "NotTerminating": "Matches all pods that do not have an active deadline. These pods usually include long "
            + "running pods whose container command is not expected to terminate.",
        "BestEffort": "Matches all pods that do not have resource requirements set. These pods have a best effort "
            + "quality of service.",
        "NotBestEffort": "Matches all pods that have at least one resource requirement set. These pods have a "
            + "burstable or guaranteed quality of service.",
    ]
}

/// `kubectl describe limitrange` and `resourcequota`.
extension Description {
    mutating func write(_ range: CoreV1.LimitRange) {
        self.line(0, "Name:", range.metadata.name)
        self.line(0, "Namespace:", range.metadata.namespace)
        NamespaceDescription.write(range.spec.limits, indent: "", into: &self)
    }

    mutating func write(_ quota: CoreV1.ResourceQuota) {
        self.line(0, "Name:", quota.metadata.name)
        self.line(0, "Namespace:", quota.metadata.namespace)
        let scopes = quota.spec.scopes.map(\.rawValue).sorted()
        if !scopes.isEmpty { self.line(0, "Scopes:", scopes.joined(separator: ", ")) }
        for meaning in scopes.compactMap({ NamespaceDescription.scopes[$0] }) { self.line(0, " * \(meaning)") }
        self.rows(["Resource", "Used", "Hard"], NamespaceDescription.usage(of: quota), level: 0)
    }
}
