internal import Core
internal import SwiftASN1
internal import X509

extension CertificateProfile {
    /// Organizations come first, as in the certificates of other Kubernetes tools; each is a name of its own.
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

    /// The names beside the subject's: DNS names, then addresses.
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
