internal import KubernetesAPI

extension RoleTable {
    /// The bootstrap policy of a cluster with these feature gates.
    static func builtIn(with features: FeatureGates) -> RoleTable {
        var table = Self.builtIn
        if features.has(.clusterTrustBundle) { table.addTrustBundles() }
        if features.has(.draDeviceTaintRules) { table.addDeviceTaintRules() }
        if features.has(.storageVersionMigrator) { table.addStorageMigration() }
        if features.has(.podCertificateRequest) { table.addPodCertificates() }
        return table
    }

    private mutating func addPodCertificates() {
        self.controller("podcertificaterequestcleaner") {
            $0.allow([.delete, .read], on: ["podcertificaterequests"], in: [.certificates])
        }
        self.extend(clusterRole: "system:node") {
            $0.allow([.create, .read], on: ["podcertificaterequests"], in: [.certificates])
        }
    }

    private mutating func addTrustBundles() {
        self.controller("kube-apiserver-serving-clustertrustbundle-publisher") {
            let signer = CertificatesV1.ClusterTrustBundle.servingSigner
            $0.allow([.attest], on: ["signers"], in: [.certificates], names: [signer])
            $0.allow([.create, .delete, .list, .update, .watch], on: ["clustertrustbundles"], in: [.certificates])
            $0.allowRecordingEvents()
        }
        let discovery = "system:cluster-trust-bundle-discovery"
        self.clusterRole(discovery) { $0.allow([.read], on: ["clustertrustbundles"], in: [.certificates]) }
        self.clusterRoleBinding(discovery, to: [.group("system:serviceaccounts")])
        self.extend(clusterRole: "system:node", before: "serviceaccounts") {
            $0.allow([.read], on: ["clustertrustbundles"], in: [.certificates])
        }
    }

    private mutating func addDeviceTaintRules() {
        self.extend(clusterRole: "system:controller:device-taint-eviction-controller") {
            $0.allow([.patch, .update], on: ["devicetaintrules/status"], in: [.resource])
            $0.allow([.read], on: ["devicetaintrules"], in: [.resource])
        }
        self.extend(clusterRole: "system:kube-scheduler", before: "resourceclaims/binding") {
            $0.allow([.read], on: ["devicetaintrules"], in: [.resource])
        }
    }

    private mutating func addStorageMigration() {
        self.controller("storage-version-migrator-controller") {
            $0.allow([.list, .patch], on: ["*"], in: [.any])
            $0.allow([.get], on: ["customresourcedefinitions"], in: [.apiExtensions])
            $0.allow([.patch], on: ["customresourcedefinitions/status"], in: [.apiExtensions])
            $0.allow([.update], on: ["storageversionmigrations/status"], in: [.storageMigration])
        }
    }
}
