internal import Core
internal import Identity
internal import KubernetesClient
internal import Logging

extension ClusterIdentity {
    /// Compares keys, certificates and the administrator's kubeconfig with what they should be: restores lost files,
    /// and issues anew what ends soon. New connections of servers and clients show what is new from then on.
    /// - Returns: what the operator should know: authorities that end, and what could not be done. One failure holds up
    ///   nothing else.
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
        for authority in ClusterAuthority.allCases where self.keepsFiles {
            attempt { try authority.tend(self.authority(authority), in: directory, now: now, logger: self.logger) }
        }
        for certificate in ClusterCertificate.allCases {
            attempt {
                let shown = self.certificate(certificate)
                try shown.renew(self.pair(certificate, inUse: shown.pair, now: now))
                return nil
            }
        }
        attempt {
            if self.keepsFiles { try self.writeKubeconfig() }
            return nil
        }
        return notices
    }

    /// The files of all authorities and certificates, and the kubeconfig.
    var paths: [String] {
        let directory = ClusterLayout(self.options).pki
        let names = ClusterCertificate.allCases.map(\.path) + ClusterAuthority.allCases.map(\.rawValue)
        return names.flatMap { ["\(directory)/\($0).crt", "\(directory)/\($0).key"] } + [self.options.kubeconfigPath]
    }

    /// Issues a certificate anew, however good the one in its files is.
    func reissue(_ certificate: ClusterCertificate, now: Instant) throws {
        let path = "\(ClusterLayout(self.options).pki)/\(certificate.path)"
        let pair = try self.authority(certificate.authority).issue(self.profile(certificate, now: now), now: now)
        try pair.write(certificatePath: "\(path).crt", keyPath: "\(path).key")
        try self.certificate(certificate).renew(pair)
    }

    private func profile(_ certificate: ClusterCertificate, now: Instant) -> CertificateProfile {
        let authority = self.authority(certificate.authority)
        var profile = certificate.profile(self.options)
        // A clock that was not set yet says nothing of the time that is left. What is made meanwhile must outlive the
        // moment when it is set.
        let isClockSet = now >= ClusterAuthority.clockStart
        profile.validity = isClockSet ? self.options.certificateValidity : authority.notAfter - now
        // Valid for as long as its authority has been, as kubeadm has it: also by a clock that is set back later.
        profile.backdate = now - authority.notBefore
        return profile
    }

    /// A certificate that is good: what its files hold, what is in use, or a new one.
    func pair(_ certificate: ClusterCertificate, inUse: KeyPair?, now: Instant) throws -> KeyPair {
        let path = "\(ClusterLayout(self.options).pki)/\(certificate.path)"
        let authority = self.authority(certificate.authority)
        let profile = self.profile(certificate, now: now)
        // A file without the other, or one that is no text, is as good as none.
        let saved = try? KeyPair.read(certificatePath: "\(path).crt", keyPath: "\(path).key")
        let flaw = authority.flaw(of: saved, for: profile, at: now)
        if let saved, flaw == nil { return saved }
        let kept = authority.flaw(of: inUse, for: profile, at: now) == nil ? inUse : nil
        let pair = try kept ?? authority.issue(profile, now: now)
        guard self.keepsFiles else { return pair }
        do {
            try pair.write(certificatePath: "\(path).crt", keyPath: "\(path).key")
            guard let flaw, saved != nil || inUse != nil else { return pair }
            self.logger.notice(
                kept == nil ? "certificate renewed" : "certificate restored on disk",
                metadata: [LogKey.path: "\(path).crt", "reason": "\(flaw.rawValue)"]
            )
        } catch {
            // It is used all the same, and written once there is room.
            self.logger.error("failed to save certificate", metadata: [LogKey.error: "\(error)"])
        }
        return pair
    }
}
