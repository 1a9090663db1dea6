import KubernetesAPI
import Testing

struct FeatureGateTests {
    @Test(arguments: [
        ("", [Feature.clusterTrustBundle, .envFiles, .hpaScaleToZero]),
        ("HPAScaleToZero=true, EnvFiles=F", [.clusterTrustBundle, .hpaScaleToZero]),
        ("AllBeta=false,AllAlpha=true", [.clusterTrustBundle]),
        ("EnvFiles=true,AllBeta=false,ClusterTrustBundle=0", [.envFiles]),
        ("EnvFiles=true,EnvFiles=false", [.clusterTrustBundle, .hpaScaleToZero]),
    ])
    func areNamedAsForKubernetes(_ text: String, _ expected: [Feature]) throws {
        let gates = try FeatureGates(parsing: text)
        let enabled = [Feature.clusterTrustBundle, .envFiles, .hpaScaleToZero].filter(gates.has)
        #expect(enabled == expected)
        #expect(try FeatureGates(parsing: gates.description) == gates)
    }

    @Test(arguments: Feature.allCases, [false, true])
    func everyFeatureIsAnUnlockedGateOfKubernetes(_ feature: Feature, _ isOn: Bool) throws {
        #expect(try FeatureGates(parsing: "\(feature.rawValue)=\(isOn)").has(feature) == isOn)
    }

    @Test func gatesThatMeanNothingHereKeepTheirDefaultsAndAreNamed() throws {
        let gates = try FeatureGates(parsing: "WatchListClient=false,GenericWorkload=true,WinDSR=true,AllBeta=false")
        #expect(gates.withoutEffect == ["GenericWorkload", "WatchListClient"])
        #expect(!gates.has(named: "GenericWorkload"))
    }

    @Test(arguments: [
        ("ImageVolume", "missing bool value for ImageVolume"),
        ("ImageVolume=yes", "invalid value of ImageVolume=yes: neither true nor false"),
        ("ImageVolume=false", "cannot set feature gate ImageVolume to false, feature is locked to true"),
    ])
    func othersAreRefused(_ text: String, _ message: String) {
        let error = #expect(throws: FeatureGates.ParsingError.self) { try FeatureGates(parsing: text) }
        #expect(error?.description == message)
    }

    @Test func whatIsUnknownIsToldWhatIsKnown() {
        let error = #expect(throws: FeatureGates.ParsingError.self) { try FeatureGates(parsing: "ImageVolum=true") }
        #expect(error?.description.hasPrefix("unrecognized feature gate: ImageVolum; these can be switched: ") == true)
    }
}
