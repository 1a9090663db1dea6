/// The places where distributions keep the CAs that the machine trusts. They are the ones that Go searches.
package enum SystemAuthorities {
    /// The bundles of Debian, Fedora, openSUSE, OpenELEC, RHEL and Alpine. Only the first that exists counts.
    package static let bundles = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
        "/etc/pki/tls/cacert.pem", "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/cert.pem",
    ]
    /// The directories with one file for each CA.
    package static let directories = ["/etc/ssl/certs", "/etc/pki/tls/certs"]

    /// The bundle that counts. A machine that has no CAs at all gets those that this program carries.
    package static var bundle: String? {
        if let path = Self.bundles.first(where: Files.exists) { return path }
        let hasOwn = Self.directories.contains { (try? Files.names(in: $0))?.isEmpty == false }
        return hasOwn ? nil : BundledFiles.path(.authorities)
    }
}
