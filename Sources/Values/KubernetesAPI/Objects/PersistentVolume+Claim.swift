extension CoreV1.PersistentVolume {
    /// Returns true if the volume's node affinity allows a node with this name and these labels.
    package func isReachable(fromNode name: String, labels: [String: String]) -> Bool {
        guard let required = self.spec.nodeAffinity?.required else { return true }
        return required.nodeSelectorTerms.contains { NodeTerm($0).isMet(byNode: name, labels: labels) }
    }
}

extension CoreV1.ObjectReference {
    /// Returns true if this `claimRef` refers to the PVC. Without a UID, it matches by namespace and name alone.
    package func isReserved(for claim: CoreV1.PersistentVolumeClaim) -> Bool {
        self.namespace == claim.metadata.namespace && self.name == claim.metadata.name
            && (self.uid.isEmpty || self.uid == claim.metadata.uid)
    }
}
