import KubernetesAPI
import Testing

@testable import Upgrade

/// The objects that keep a cluster from going back to an earlier release of Kubernetes.
@Suite struct DowngradeTests {
    private static let certificate = #"{"volumes":[{"name":"v","projected":{"sources":[{"podCertificate":{}}]}}]}"#

    /// Returns the features that an object would lose on the way from 1.37 to 1.36.
    private static func lost(_ kind: String, _ json: String, gates: FeatureGates = FeatureGates()) throws -> [Feature] {
        let downgrade = try #require(Downgrade(from: 37, to: 36, gates: gates))
        guard let resource = downgrade.resources.first(where: { $0.kind == kind }) else { return [] }
        return downgrade.lostFeatures(of: try Message(resource.schema, json: Array(json.utf8)), resource)
    }

    @Test(arguments: [(36, 37), (37, 37), (36, 36), (38, 37)])
    func otherChangesLoseNothing(old: Int, new: Int) {
        #expect(Downgrade(from: old, to: new, gates: FeatureGates()) == nil)
    }

    @Test func fieldsAreFoundInPodsAndTemplates() throws {
        let template = #"{"spec":{"template":{"spec":\#(Self.certificate)}}}"#
        #expect(try Self.lost("Pod", #"{"spec":\#(Self.certificate)}"#) == [.podCertificateRequest])
        #expect(try Self.lost("StatefulSet", template) == [.podCertificateRequest])
        #expect(try Self.lost("CronJob", #"{"spec":{"jobTemplate":\#(template)}}"#) == [.podCertificateRequest])
        let plain = Self.certificate.replacing("podCertificate", with: "configMap")
        #expect(try Self.lost("Pod", #"{"spec":\#(plain)}"#) == [])
    }

    @Test func onlyPodsCountAmongTheObjectsOfWorkloads() throws {
        func object(ownedBy apiVersion: String, spec: String) -> String {
            #"{"metadata":{"ownerReferences":[{"apiVersion":"\#(apiVersion)","kind":"Deployment"}]},"spec":\#(spec)}"#
        }
        let spec = #"{"template":{"spec":\#(Self.certificate)}}"#
        #expect(try Self.lost("ReplicaSet", object(ownedBy: "apps/v1", spec: spec)) == [])
        #expect(try Self.lost("ReplicaSet", object(ownedBy: "example.com/v1", spec: spec)) == [.podCertificateRequest])
        #expect(try Self.lost("Pod", object(ownedBy: "apps/v1", spec: Self.certificate)) == [.podCertificateRequest])
    }

    @Test func newKindsCountButForTheBundleThatEveryClusterHas() throws {
        #expect(try Self.lost("DeviceTaintRule", "{}") == [.draDeviceTaintRules])
        #expect(try Self.lost("ClusterTrustBundle", #"{"spec":{"signerName":"a.org/b"}}"#) == [.clusterTrustBundle])
        let serving = #"{"spec":{"signerName":"kubernetes.io/kube-apiserver-serving"}}"#
        #expect(try Self.lost("ClusterTrustBundle", serving) == [])
    }

    @Test func aProjectedBundleNeedsTheGateOfItsKindToo() throws {
        let pod = #"{"spec":\#(Self.certificate.replacing("podCertificate", with: "clusterTrustBundle"))}"#
        let projection = Feature.clusterTrustBundleProjection
        #expect(try Self.lost("Pod", pod, gates: FeatureGates([projection])) == [projection])
        #expect(try Self.lost("Pod", pod, gates: FeatureGates([.clusterTrustBundle])) == [projection])
        #expect(try Self.lost("Pod", pod, gates: FeatureGates([.clusterTrustBundle, projection])) == [])
    }

    @Test func aGateHelpsOnlyIfTheEarlierProgramHasIt() throws {
        let gates = FeatureGates([.draDeviceTaintRules, .podCertificateRequest])
        #expect(try Self.lost("DeviceTaintRule", "{}", gates: gates) == [])
        #expect(try Self.lost("Pod", #"{"spec":\#(Self.certificate)}"#, gates: gates) == [.podCertificateRequest])
    }
}
