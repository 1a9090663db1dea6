internal import APIServer
internal import ClusterPKI
internal import Identity
internal import NodeState

extension SharedKeys {
    /// Returns the reason why a control plane could not start with these keys; nil if it could. A running one has read
    /// its keys already, and so may not have noticed that a file is damaged.
    func defect() async -> String? {
        for name in ClusterAuthority.allCases.map(\.rawValue) {
            let certificate = self.files["\(name).crt"] ?? ""
            let key = self.files["\(name).key"] ?? ""
            do {
                _ = try CertificateAuthority(certificatePEM: certificate, privateKeyPEM: key)
            } catch {
                return "pki/\(name).crt or pki/\(name).key is damaged: \(error)"
            }
        }
        do {
            _ = try await ServiceAccountKey(privateKeyPEM: self.files["sa.key"] ?? "")
        } catch {
            return "pki/sa.key is damaged: \(error)"
        }
        do {
            try EncryptionFile.validate(self.files[ClusterLayout.encryptionName] ?? "")
        } catch {
            return "pki/\(ClusterLayout.encryptionName) is damaged: \(error)"
        }
        return nil
    }
}
