internal import KubernetesAPI

extension RoleTable {
    /// The bootstrap policy of a cluster with these feature gates.
    static func builtIn(with features: FeatureGates) -> RoleTable {
        var table = Self.builtIn
        if features.has(.dynamicResourceAllocation) { table.addDeviceAllocation() }
        return table
    }

    private mutating func addDeviceAllocation() {
        self.controller("resource-claim-controller") {
            $0.allow([.read], on: ["pods"])
            $0.allow([.update], on: ["pods/finalizers"])
            $0.allow([.create, .delete, .read], on: ["resourceclaims"], in: [.resource])
            $0.allow([.patch, .update], on: ["resourceclaims", "resourceclaims/status"], in: [.resource])
            $0.allow([.patch, .update], on: ["pods/status"])
            $0.allowRecordingEvents()
        }
        self.extend(clusterRole: "system:kube-scheduler") {
            let verbs: [Verbs] = [.get, .list, .patch, .update, .watch]
            $0.allow([.read], on: ["deviceclasses"], in: [.resource])
            $0.allow(verbs, on: ["resourceclaims"], in: [.resource])
            $0.allow(verbs, on: ["resourceclaims/status"], in: [.resource])
            $0.allow(verbs, on: ["pods/finalizers"])
            $0.allow([.read], on: ["resourceslices"], in: [.resource])
        }
        self.extend(clusterRole: "system:node") {
            $0.allow([.get], on: ["resourceclaims"], in: [.resource])
            $0.allow([.deletecollection], on: ["resourceslices"], in: [.resource])
        }
    }
}
