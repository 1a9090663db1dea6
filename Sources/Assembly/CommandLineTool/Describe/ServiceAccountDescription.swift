internal import KubernetesAPI

/// `kubectl describe serviceaccount`.
extension Description {
    mutating func write(_ account: CoreV1.ServiceAccount) {
        self.head(account.metadata)
        self.values("Image pull secrets:", account.imagePullSecrets.map(\.name))
    }
}
