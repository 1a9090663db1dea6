import KubernetesAPI
import Testing
import Wire

@testable import Cluster

/// The storage class of local volumes. `Transcripts/Volumes` tests the volumes themselves.
struct LocalVolumeTests {
    @Test func theClassYieldsToTheUsers() {
        func missing(beside name: String, isDefault: Bool) -> StorageV1.StorageClass? {
            let other = StorageV1.StorageClass {
                $0.metadata.name = name
                $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "\(isDefault)"
            }
            return StorageObjects.missingClass(among: [other])
        }
        #expect(missing(beside: "standard", isDefault: false) == nil)
        #expect(missing(beside: "fast", isDefault: true)?.isDefault == false)
        #expect(missing(beside: "fast", isDefault: false)?.isDefault == true)
    }
}
