internal import KubernetesAPI

extension RoleTable {
    /// The bootstrap policy of a cluster with these feature gates.
    static func builtIn(with features: FeatureGates) -> RoleTable {
        var table = Self.builtIn
        if features.has(.dynamicResourceAllocation) { table.addDeviceAllocation() }
        if features.has(.volumeAttributesClass) { table.addVolumeAttributesClasses() }
        if features.has(.clusterTrustBundle) { table.addTrustBundles() }
        return table
    }

    private mutating func addVolumeAttributesClasses() {
        self.controller("volumeattributesclass-protection-controller") {
            $0.allow([.read], on: ["persistentvolumeclaims"])
            $0.allow([.read], on: ["persistentvolumes"])
            $0.allow([.get, .list, .update, .watch], on: ["volumeattributesclasses"], in: [.storage])
            $0.allowRecordingEvents()
        }
    }

    private mutating func addTrustBundles() {
        self.controller("kube-apiserver-serving-clustertrustbundle-publisher") {
            $0.allow([.attest], on: ["signers"], in: [.certificates], names: ["kubernetes.io/kube-apiserver-serving"])
            $0.allow([.create, .delete, .list, .update, .watch], on: ["clustertrustbundles"], in: [.certificates])
            $0.allowRecordingEvents()
        }
        let discovery = "system:cluster-trust-bundle-discovery"
        self.clusterRole(discovery) { $0.allow([.read], on: ["clustertrustbundles"], in: [.certificates]) }
        self.clusterRoleBinding(discovery, to: [.group("system:serviceaccounts")])
        self.extend(clusterRole: "system:node") { $0.allow([.read], on: ["clustertrustbundles"], in: [.certificates]) }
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
