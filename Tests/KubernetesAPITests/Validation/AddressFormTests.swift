import APIRules
import KubernetesAPI
import Testing
import Wire

/// Ambiguous addresses that are stored already, or that the feature gate allows.
struct AddressFormTests {
    private let lenient = FeatureGates([], without: [.strictIPCIDRValidation])

    private func policy(_ cidrs: String...) -> Message {
        NetworkingV1.NetworkPolicy {
            $0.metadata.namespace = "default"
            $0.metadata.name = "a"
            $0.metadata.resourceVersion = "1"
            let peers = cidrs.map { cidr in NetworkingV1.NetworkPolicyPeer { $0.ipBlock = .init { $0.cidr = cidr } } }
            $0.spec.ingress = [NetworkingV1.NetworkPolicyIngressRule { $0.from = peers }]
        }.underlying
    }

    @Test(arguments: [
        ("10.0.0.1/8", true, #"is ambiguous in this context (should be "10.0.0.0/8" or "10.0.0.1/32"?)"#),
        ("::ffff:10.0.0.0/104", true, #"is invalid: use "10.0.0.0/8""#),
        ("010.0.0.0/8", false, #"is invalid: use "10.0.0.0/8""#),
    ])
    func aStoredValueMayStayWithAWarning(cidr: String, needsGate: Bool, warning: String) throws {
        let kind = try #require(ResourceRegistry.builtIn.resource(of: NetworkingV1.NetworkPolicy.groupVersionKind))
        let old = self.policy(cidr)
        #expect(Validation.create(old, kind).count == 1)
        #expect(Validation.create(old, kind, features: self.lenient).isEmpty == needsGate)
        let errors = Validation.update(self.policy("11.0.0.1/8", cidr), from: old, kind)
        #expect(errors.map(\.value) == [.string("11.0.0.1/8")])
        #expect(ObjectWarnings.texts(of: old, from: old).map { $0.hasSuffix(warning) } == [true])
    }

    @Test func anAllowedFormHidesNoLoopbackAddress() throws {
        let kind = try #require(ResourceRegistry.builtIn.resource(of: DiscoveryV1.EndpointSlice.groupVersionKind))
        let slice = DiscoveryV1.EndpointSlice {
            $0.metadata.namespace = "default"
            $0.metadata.name = "a"
            $0.addressType = .ipv4
            $0.endpoints = [DiscoveryV1.Endpoint { $0.addresses = ["::ffff:127.0.0.1"] }]
        }
        let errors = Validation.create(slice.underlying, kind, features: self.lenient)
        #expect(errors.map(\.detail) == ["may not be in the loopback range (127.0.0.0/8, ::1/128)"])
    }
}
