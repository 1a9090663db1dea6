internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    static func addConfiguration(_ table: inout RuleTable) {
        table.add(CoreV1.Namespace.self) { namespace in
            guard !namespace.metadata.name.isEmpty else { return }
            namespace.metadata.labels["kubernetes.io/metadata.name"] = namespace.metadata.name
        }
        table.add(CoreV1.Secret.self) { secret in
            // `stringData` is write-only: it is merged into `data`, replacing existing keys.
            let written = secret.stringData.mapValues { Array($0.utf8) }
            guard !written.isEmpty else { return }
            secret.data.merge(written) { $1 }
            secret.stringData = [:]
        }
        table.add(CoreV1.NodeStatus.self) { status in
            Self.round(&status.capacity)
            if status.allocatable.isEmpty { status.allocatable = status.capacity }
            Self.round(&status.allocatable)
        }
        table.add(CoreV1.NodeSpec.self) { spec in
            // `podCIDR` is the first of `podCIDRs`. It wins if they differ, because older clients set only that field.
            spec.podCIDR = spec.podCIDR.orDefault(spec.podCIDRs.first ?? "")
            if !spec.podCIDR.isEmpty, spec.podCIDRs.first != spec.podCIDR { spec.podCIDRs = [spec.podCIDR] }
        }
        table.add(CoreV1.VolumeResourceRequirements.self) { resources in
            Self.round(&resources.limits)
            Self.round(&resources.requests)
        }
        table.add(CoreV1.PersistentVolumeSpec.self) { Self.round(&$0.capacity) }
        table.add(CoreV1.PersistentVolumeClaimStatus.self) { Self.round(&$0.capacity) }
        table.add(CoreV1.ResourceQuotaSpec.self) { Self.round(&$0.hard) }
        table.add(CoreV1.LimitRangeItem.self) { item in
            Self.round(&item.max)
            Self.round(&item.min)
            Self.round(&item.default)
            Self.round(&item.defaultRequest)
            Self.round(&item.maxLimitRequestRatio)
            guard item.type == .container else { return }
            item.default = item.max.merging(item.default) { $1 }
            item.defaultRequest = item.min.merging(item.default) { $1 }.merging(item.defaultRequest) { $1 }
        }
        table.add(RBACV1.Subject.self) { subject in
            guard subject.apiGroup.isEmpty, subject.kind == "User" || subject.kind == "Group" else { return }
            subject.apiGroup = "rbac.authorization.k8s.io"
        }
    }
}
