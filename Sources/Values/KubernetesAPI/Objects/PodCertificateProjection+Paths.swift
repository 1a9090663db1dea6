extension CoreV1.PodCertificateProjection {
    /// The paths of the files within their volume.
    package var paths: [String] {
        [self.credentialBundlePath, self.keyPath, self.certificateChainPath].filter { !$0.isEmpty }
    }
}
