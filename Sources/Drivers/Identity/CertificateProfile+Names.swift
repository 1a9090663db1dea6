internal import Core
internal import SwiftASN1
internal import X509

extension CertificateProfile {
    /// The subject. Organizations come first, each in its own RDN, as in the certificates of other Kubernetes tools.
    var subject: DistinguishedName {
        get throws {
            try DistinguishedName {
                for organization in self.organizations {
                    OrganizationName(organization)
                }
                CommonName(self.commonName)
            }
        }
    }

    /// The SANs: DNS names, then IP addresses.
    var generalNames: [GeneralName] {
        get throws {
            var names: [GeneralName] = self.dnsNames.map { .dnsName($0) }
            for address in self.ipAddresses {
                guard let bytes = IPAddress(keepingMapped: address)?.bytes else {
                    throw IdentityError(.invalidName, "encode a certificate's SANs: \(address) is not an IP address")
                }
                names.append(.ipAddress(ASN1OctetString(contentBytes: bytes[...])))
            }
            return names
        }
    }
}
