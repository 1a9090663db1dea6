internal import APIServer
internal import Identity

extension SharedKeys {
    /// The complaint about a sound EncryptionConfiguration that has no keys first, as a migrated cluster may have.
    private static let nothingToRotate = "no provider of the configuration has keys"

    /// Returns the reason why a control plane could not start with these keys; nil if it could. A running one has read
    /// its keys already, and so may not have noticed that a file is damaged.
    func fault() async -> String? {
        for name in ClusterAuthority.allCases.map(\.rawValue) {
            let (certificate, key) = (self.files["\(name).crt"] ?? "", self.files["\(name).key"] ?? "")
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
            // A rotation reads the file as the API server does. Its result is not needed.
            _ = try EncryptionFile.rotated(self.files[Self.encryptionName] ?? "", makeSecret: EncryptionKeys.secret)
        } catch  where !"\(error)".contains(Self.nothingToRotate) {
            return "pki/\(Self.encryptionName) is damaged: \(error)"
        } catch {}
        return nil
    }
}
