/// The one who gets a volume's data back after its deletion.
package struct VolumeOwner: Codable, Hashable, Sendable {
    /// The PVC for which the volume was made or recovered, as `NAMESPACE/NAME`; empty if that is unknown.
    package var claim: String
    /// The first UID of its namespace, since another tenant may have had one of that name; empty if it is unknown.
    package var tenant: String

    /// Makes an owner, by default an unknown one.
    package init(claim: String = "", tenant: String = "") {
        self.claim = claim
        self.tenant = tenant
    }

    /// Reads a `text`.
    package init(text: String) {
        let (claim, tenant) = text.cut(at: "@")
        self.init(claim: claim, tenant: tenant ?? "")
    }

    /// The value of an annotation: `NAMESPACE/NAME@UID`.
    package var text: String { "\(self.claim)@\(self.tenant)" }

    /// The namespace of its PVC.
    package var namespace: String { self.claim.cut(at: "/").head }

    /// True if another may have this owner's data.
    package func admits(_ other: VolumeOwner) -> Bool {
        self.claim == other.claim && (self.tenant.isEmpty || self.tenant == other.tenant)
    }
}
