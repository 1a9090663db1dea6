/// The names of the objects in a pod's namespace that the pod's node needs to run it.
package struct PodReferences {
    /// The Secrets of volumes, variables and image pulls.
    package private(set) var secrets: Set<String> = []
    /// The ConfigMaps of volumes and variables.
    package private(set) var configMaps: Set<String> = []

    package init(_ spec: CoreV1.PodSpec) {
        self.secrets.formUnion(spec.imagePullSecrets.map(\.name))
        for volume in spec.volumes { self.read(volume.volumeSource) }
        for container in spec.initContainers + spec.containers { self.read(container.env, container.envFrom) }
        for container in spec.ephemeralContainers.map(\.ephemeralContainerCommon) {
            self.read(container.env, container.envFrom)
        }
        self.secrets.remove("")
        self.configMaps.remove("")
    }

    private mutating func read(_ source: CoreV1.VolumeSource) {
        if let secret = source.secret { self.secrets.insert(secret.secretName) }
        if let map = source.configMap { self.configMaps.insert(map.localObjectReference.name) }
        for part in source.projected?.sources ?? [] {
            if let secret = part.secret { self.secrets.insert(secret.localObjectReference.name) }
            if let map = part.configMap { self.configMaps.insert(map.localObjectReference.name) }
        }
        let others = [
            source.azureFile?.secretName, source.cephfs?.secretRef?.name, source.cinder?.secretRef?.name,
            source.csi?.nodePublishSecretRef?.name, source.flexVolume?.secretRef?.name, source.iscsi?.secretRef?.name,
            source.rbd?.secretRef?.name, source.scaleIO?.secretRef?.name, source.storageos?.secretRef?.name,
        ]
        self.secrets.formUnion(others.compactMap { $0 })
    }

    private mutating func read(_ variables: [CoreV1.EnvVar], _ sources: [CoreV1.EnvFromSource]) {
        for variable in variables {
            if let key = variable.valueFrom?.secretKeyRef { self.secrets.insert(key.localObjectReference.name) }
            if let key = variable.valueFrom?.configMapKeyRef { self.configMaps.insert(key.localObjectReference.name) }
        }
        for source in sources {
            if let secret = source.secretRef { self.secrets.insert(secret.localObjectReference.name) }
            if let map = source.configMapRef { self.configMaps.insert(map.localObjectReference.name) }
        }
    }
}

extension CoreV1.PodSpec {
    /// Names a resource of which the pod refers to an object, as Kubernetes' messages do; nil if there is none.
    ///
    /// Static pods and their mirror pods may refer to none, because that would let the node read the object.
    package var firstAPIReference: String? {
        if !self.serviceAccountName.isEmpty { return "serviceaccounts" }
        let references = PodReferences(self)
        if !references.secrets.isEmpty { return "secrets" }
        if !references.configMaps.isEmpty { return "configmaps" }
        if !self.resourceClaims.isEmpty { return "resourceclaims" }
        for source in self.volumes.map(\.volumeSource) {
            if source.csi != nil { return "csidrivers (via CSI volumes)" }
            if source.glusterfs != nil { return "endpoints (via glusterFS volumes)" }
            if source.persistentVolumeClaim != nil { return "persistentvolumeclaims" }
            if source.ephemeral != nil { return "persistentvolumeclaims (via ephemeral volumes)" }
            for part in source.projected?.sources ?? [] {
                if part.serviceAccountToken != nil { return "serviceaccounts (via projected volumes)" }
                if part.clusterTrustBundle != nil { return "clustertrustbundles" }
                if part.podCertificate != nil { return "podcertificates" }
            }
        }
        return nil
    }
}
