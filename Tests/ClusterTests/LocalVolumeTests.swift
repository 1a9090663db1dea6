import KubernetesAPI
import Testing
import Wire

@testable import Node

/// The storage class of local volumes. `Transcripts/Volumes` tests the volumes themselves.
struct LocalVolumeTests {
    @Test func theClassYieldsToTheUsers() {
        func isDefault(besideADefault: Bool) -> Bool {
            let other = StorageV1.StorageClass {
                $0.metadata.name = "fast"
                $0.metadata.annotations[VolumeAnnotation.defaultClass[0]] = "\(besideADefault)"
            }
            return StorageObjects.storageClass(beside: [other]).isDefault
        }
        #expect(!isDefault(besideADefault: true))
        #expect(isDefault(besideADefault: false))
    }
}
