internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addConfiguration(_ rows: inout Registration) {
        rows.add(CoreV1.ConfigMap.self, columns: [.objectName(), "Data", "Age"]) { map, name, age in
            [name, .count(map.data.count + map.binaryData.count), age]
        }
        rows.add(CoreV1.Secret.self, columns: [.objectName(), "Type", "Data", "Age"]) { secret, name, age in
            [name, .string(secret.type.rawValue), .count(secret.data.count), age]
        }
        rows.add(CoreV1.ServiceAccount.self, columns: [.objectName(), "Age"]) { _, name, age in [name, age] }
        rows.add(
            SchedulingV1.PriorityClass.self,
            columns: [.objectName(), .integer("Value"), .boolean("Global-Default"), "Age", "PreemptionPolicy"]
        ) { priority, name, age in
            [
                name, .count(priority.value), .bool(priority.globalDefault), age,
                .string(priority.preemptionPolicy?.rawValue ?? ""),
            ]
        }
        rows.add(
            CoreV1.ResourceQuota.self,
            columns: [.objectName(), "Request", "Limit", "Age"]
        ) { quota, name, age in
            let amounts = quota.status.hard.sorted { $0.key < $1.key }.map { resource, hard in
                (resource, "\(resource): \((quota.status.used[resource]?.string ?? "").orDefault("0"))/\(hard.string)")
            }
            let limits = amounts.filter { $0.0.hasPrefix("limits") }.map(\.1)
            let requests = amounts.filter { !$0.0.hasPrefix("limits") }.map(\.1)
            return [
                name, .string(requests.joined(separator: ", ")), .string(limits.joined(separator: ", ")), age,
            ]
        }
        rows.addNameAndCreation(CoreV1.LimitRange.self)
    }
}
