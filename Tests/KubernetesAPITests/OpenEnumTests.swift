import Core
import KubernetesAPI
import Testing
import Wire

struct OpenEnumTests {
    @Test func knownAndUnknownValuesAreKept() throws {
        let spec = CoreV1.PersistentVolumeSpec {
            $0.accessModes = [.readWriteOnce, "Later"]
            $0.volumeMode = .block
        }
        let read = try CoreV1.PersistentVolumeSpec(protobuf: spec.protobuf())
        #expect(read.accessModes.map(\.rawValue) == ["ReadWriteOnce", "Later"])
        #expect(read.volumeMode?.rawValue == "Block")
        #expect(read.persistentVolumeReclaimPolicy == .unset)
    }

    @Test func valuesPrintAsStringsDo() {
        #expect("\(CoreV1.PodPhase.running) \([CoreV1.PortProtocol.tcp])" == "Running [\"TCP\"]")
    }

    @Test func valuesAreComparedAsBytes() {
        let letter: CoreV1.PodPhase = "K"
        let kelvin: CoreV1.PodPhase = "\u{212A}"
        #expect(letter != kelvin)
        #expect(!(letter == kelvin))
        #expect(![letter].contains(kelvin))
        #expect(Set([letter, kelvin]).count == 2)
    }
}
