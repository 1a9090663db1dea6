internal import Core
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Transport

extension ClusterIdentity {
    /// Checks the keys, the certificates and the administrator's kubeconfig. Restores lost files, and renews
    /// certificates that expire soon. New connections of servers and clients then use the new certificates.
    /// - Returns: warnings for the operator about expiring CAs and failed steps. One failure stops no other step.
    func tend(now: Instant) -> [String] {
        let directory = ClusterLayout(self.options).pki
        var notices: [String] = []
        func attempt(_ body: () throws -> String?) {
            do {
                if let notice = try body() { notices.append(notice) }
            } catch {
                notices.append("\(error)")
            }
        }
        attempt {
            try SpareKeys(directory: directory).repair(logger: self.logger)
            return nil
        }
        for authority in ClusterAuthority.allCases {
            attempt { try authority.tend(self.authority(authority), in: directory, now: now, logger: self.logger) }
        }
        for certificate in ClusterCertificate.all {
            attempt {
                let shown = self.certificate(certificate)
                try shown.renew(self.pair(certificate, inUse: shown.pair, now: now))
                return nil
            }
        }
        attempt {
            try self.keepKubeconfig()
            return nil
        }
        return notices
    }

    /// The paths of the files of all keys and certificates, and of the kubeconfig.
    var paths: [String] {
        let directory = ClusterLayout(self.options).pki
        let names = ClusterCertificate.all.flatMap { ["\($0.path).crt", "\($0.path).key"] } + SharedKeys.names
        return names.map { "\(directory)/\($0)" } + [self.options.kubeconfig]
    }

    /// Issues a new certificate, even if the current one is still valid.
    func reissue(_ certificate: ClusterCertificate, now: Instant) throws {
        let path = "\(ClusterLayout(self.options).pki)/\(certificate.path)"
        let pair = try self.authority(certificate.authority).issue(self.profile(certificate, now: now), now: now)
        try pair.write(certificatePath: "\(path).crt", keyPath: "\(path).key")
        try self.certificate(certificate).renew(pair)
    }

    private func profile(_ certificate: ClusterCertificate, now: Instant) -> CertificateProfile {
        let authority = self.authority(certificate.authority)
        var profile = certificate.profile(self.options)
        // A certificate that is issued before the clock has been set must still be valid afterwards, so it lasts as
        // long as its CA.
        let isClockSet = now >= ClusterAuthority.clockStart
        profile.validity = isClockSet ? self.options.certificateValidity : authority.notAfter - now
        // As in kubeadm, validity starts with the CA's, so the certificate still works if the clock is set back.
        profile.backdate = now - authority.notBefore
        return profile
    }

    /// Returns a valid certificate with its key: the one on disk, or else the one in use, or else a new one.
    func pair(_ certificate: ClusterCertificate, inUse: KeyPair?, now: Instant) throws -> KeyPair {
        let path = "\(ClusterLayout(self.options).pki)/\(certificate.path)"
        let authority = self.authority(certificate.authority)
        let profile = self.profile(certificate, now: now)
        // If either file is missing or unreadable, the pair counts as missing.
        var saved = try? KeyPair.read(certificatePath: "\(path).crt", keyPath: "\(path).key")
        if saved != inUse, saved?.isUsableForTLS == false { saved = nil }
        let flaw = authority.flaw(of: saved, for: profile, at: now)
        if let saved, flaw == nil { return saved }
        let kept = authority.flaw(of: inUse, for: profile, at: now) == nil ? inUse : nil
        let pair = try kept ?? authority.issue(profile, now: now)
        do {
            try pair.write(certificatePath: "\(path).crt", keyPath: "\(path).key")
            guard let flaw, saved != nil || inUse != nil else { return pair }
            self.logger.notice(
                kept == nil ? "certificate renewed" : "certificate restored on disk",
                metadata: [LogKey.path: "\(path).crt", "reason": "\(flaw.rawValue)"]
            )
        } catch {
            // The certificate is used anyway, and a later check writes it once there is space.
            self.logger.error("failed to save certificate", metadata: [LogKey.error: "\(error)"])
        }
        return pair
    }
}
