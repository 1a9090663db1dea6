import KubernetesAPI
import Testing

struct FeatureGateTests {
    @Test(arguments: [
        ("", []),
        ("ImageVolume=true, ProcMountType=T", [Feature.imageVolume, .procMountType]),
        ("AllBeta=true", [.dynamicResourceAllocation, .procMountType, .userNamespacesSupport, .volumeAttributesClass]),
        (
            "ProcMountType=false,AllBeta=true",
            [.dynamicResourceAllocation, .userNamespacesSupport, .volumeAttributesClass]
        ),
        ("ImageVolume=true,ImageVolume=false", []),
    ])
    func areNamedAsForKubernetes(_ text: String, _ expected: [Feature]) throws {
        #expect(try FeatureGates(parsing: text) == FeatureGates(Set(expected)))
    }

    @Test(arguments: [
        ("ImageVolume", "missing bool value for ImageVolume"),
        ("ImageVolume=yes", "invalid value of ImageVolume=yes: neither true nor false"),
    ])
    func othersAreRefused(_ text: String, _ message: String) {
        let error = #expect(throws: FeatureGates.ParsingError.self) { try FeatureGates(parsing: text) }
        #expect(error?.description == message)
    }

    @Test func whatIsUnknownIsToldWhatIsKnown() {
        let error = #expect(throws: FeatureGates.ParsingError.self) { try FeatureGates(parsing: "ImageVolum=true") }
        let expected = "feature gate ImageVolum cannot be switched; these can: AllAlpha, AllBeta, "
        #expect(error?.description.hasPrefix(expected) == true)
    }
}
