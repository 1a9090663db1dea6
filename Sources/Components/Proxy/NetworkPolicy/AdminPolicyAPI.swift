internal import KubernetesAPI

/// An AdminNetworkPolicy or the BaselineAdminNetworkPolicy.
protocol AdminPolicyObject: CustomResource {
    static var tier: AdminPolicy.Tier { get }
    var spec: AdminPolicyAPI.Spec { get }
}

extension AdminPolicyObject {
    static var group: String { "policy.networking.k8s.io" }
    static var version: String { "v1alpha1" }
    static var isNamespaced: Bool { false }
}

/// The resources of `policy.networking.k8s.io/v1alpha1`.
///
/// The user may replace the CRDs with others. Informers leave out an object that does not decode, which would lift its
/// denials. So specs and rules decode whatever their fields hold, and `AdminPolicy` makes an unreadable rule fail
/// closed.
enum AdminPolicyAPI {
    struct AdminNetworkPolicy: AdminPolicyObject {
        static let tier = AdminPolicy.Tier.admin
        var metadata: MetaV1.ObjectMeta
        var spec: Spec
    }

    struct BaselineAdminNetworkPolicy: AdminPolicyObject {
        static let tier = AdminPolicy.Tier.baseline
        var metadata: MetaV1.ObjectMeta
        var spec: Spec
    }

    struct Spec: Codable {
        var priority: Int64?
        var subject: Peer?
        var ingress: [Rule]?
        var egress: [Rule]?

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: CodingKeys.self)
            func rules(_ key: CodingKeys) -> [Rule]? {
                do { return try fields.decodeIfPresent([Rule].self, forKey: key) } catch { return [Rule()] }
            }
            self.priority = try? fields.decode(Int64.self, forKey: .priority)
            self.subject = try? fields.decode(Peer.self, forKey: .subject)
            self.ingress = rules(.ingress)
            self.egress = rules(.egress)
        }
    }

    /// A rule. It has no peers if they or its ports cannot be read.
    struct Rule: Codable {
        var action: AdminPolicy.Action?
        var from: [Peer]?
        var to: [Peer]?
        var ports: [Port]?

        init() {}

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: CodingKeys.self)
            self.action = try? fields.decode(AdminPolicy.Action.self, forKey: .action)
            do { self.ports = try fields.decodeIfPresent([Port].self, forKey: .ports) } catch { return }
            self.from = try? fields.decode([Peer].self, forKey: .from)
            self.to = try? fields.decode([Peer].self, forKey: .to)
        }
    }

    /// A subject or a peer, which has one of these fields.
    struct Peer: Codable {
        var namespaces: MetaV1.LabelSelector?
        var pods: Pods?
        var nodes: MetaV1.LabelSelector?
        var networks: [String]?
    }

    struct Pods: Codable {
        var namespaceSelector: MetaV1.LabelSelector
        var podSelector: MetaV1.LabelSelector
    }

    /// An entry of `ports`, which has one of these fields.
    struct Port: Codable {
        var namedPort: String?
        var portNumber: PortNumber?
        var portRange: PortRange?
    }

    struct PortNumber: Codable {
        var `protocol`: String?
        var port: Int32
    }

    struct PortRange: Codable {
        var `protocol`: String?
        var start: Int32
        var end: Int32
    }
}
