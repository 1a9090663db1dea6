import NIOCore
import Synchronization
import TestSupport
import Testing

@testable import KubernetesClient

struct ListReaderTests {
    @Test(arguments: [0, 3], [1, 1000]) func aListIsReadInPiecesOfAnySize(count: Int, pieceBytes: Int) throws {
        let list = CoreV1.PodList {
            $0.metadata.resourceVersion = count == 0 ? "" : "7"
            $0.items = (0..<count).map { CoreV1.Pod(metadata: .init(name: String(repeating: "a", count: $0 * 100))) }
        }
        var reader = ListReader()
        var rest = ByteBuffer(bytes: ObjectEnvelope(list.underlying).bytes())
        while rest.readableBytes > 0, let piece = rest.readSlice(length: min(pieceBytes, rest.readableBytes)) {
            if rest.readableBytes == 0 { #expect(throws: ClientError.self) { try reader.finish() } }
            try reader.append(piece)
        }
        let read = try reader.finish()
        #expect(read.items == list.items.map(\.underlying) && read.resourceVersion == list.metadata.resourceVersion)
    }

    /// Changed bytes give unknown fields, repeated ones, wrong types and broken text.
    @Test(arguments: LongTests.cases(UInt64(1)...8, few: 1)) func sharingChangesNoResult(seed: UInt64) throws {
        var decoder = SharingDecoder()
        var extremes = ExtremeObjects(seed: seed)
        var random = SeededGenerator(seed: seed)
        for object in try (ExtremeObjects.workloads + [ExtremeObjects.cluster]).flatMap(ExtremeObjects.objects) {
            for original in [object.protobuf(), extremes.distorted(object).protobuf()] {
                for round in 0..<10 {
                    var bytes = original
                    if round > 0 { bytes[.random(in: bytes.indices, using: &random)] ^= 1 << UInt8(round % 8) }
                    let expected = try? Message(object.schema, protobuf: bytes, keepingUnknownFields: true)
                    let decoded = try? decoder.decode(bytes, as: object.schema)
                    #expect(decoded == expected, "\(object.schema): \(Hexadecimal.encode(bytes))")
                }
            }
        }
    }

    @Test func fieldsOfANewerServerAreWrittenBack() async throws {
        // The field numbered 1000 holds the text "new".
        let unknown: [UInt8] = [0xC2, 0x3E, 3] + "new".utf8
        let raw = CoreV1.Pod(metadata: .init(name: "a")).protobuf() + unknown
        let list = ObjectEnvelope(apiVersion: "v1", kind: "PodList", raw: [0x12, UInt8(raw.count)] + raw)
        let listed = try await ResponseReader.list(APIBody(ByteBuffer(bytes: list.bytes()))).items[0]
        for message in [
            listed, try ResponseReader.object(ObjectEnvelope(apiVersion: "v1", kind: "Pod", raw: raw).bytes()),
        ] {
            var pod = try CoreV1.Pod(decoding: message)
            pod.spec.nodeName = "b"
            #expect(Array(ObjectEnvelope(pod.underlying).raw.suffix(unknown.count)) == unknown)
        }
    }

    @Test(arguments: [0, 0xFE] as [UInt8]) func aPodWithBadTextHoldsUpNoOther(byte: UInt8) async throws {
        let pods = [("bad", "~"), ("good", "a")].map { name, node in
            CoreV1.Pod(
                metadata: .init(name: name, namespace: "default", resourceVersion: "3"),
                spec: .init(nodeName: node)
            )
        }
        func spoiled(_ message: Message) -> [UInt8] {
            ObjectEnvelope(message).bytes().map { $0 == UInt8(ascii: "~") ? byte : $0 }
        }
        let body = APIBody(ByteBuffer(bytes: spoiled(CoreV1.PodList { $0.items = pods }.underlying)))
        let server = ScriptedServer([.success(APIResponse(status: 200, contentType: "", body: body))])
        let informers = SharedInformers(client: KubernetesClient(transport: server, namespace: "default"))
        let informer = try informers.informer(CoreV1.Pod.self, indexes: [.nodeName])
        async let _ = informers.run()
        await informers.waitForSync()
        #expect(informer.list() == [pods[1]] && informer.undecodable.map(\.metadata) == [pods[0].metadata])
        let single = UnreadableObject(try ResponseReader.object(spoiled(pods[0].underlying), allowsStandIns: true))
        #expect(single?.error.kind == "Pod" && single?.error.reason.contains("PodSpec") == true)
    }

    @Test func anItemIsTrimmedBeforeTheNextHasArrived() throws {
        let list = CoreV1.PodList { $0.items = ["a", "b"].map { CoreV1.Pod(metadata: .init(name: $0)) } }
        let bytes = ObjectEnvelope(list.underlying).bytes()
        let cut = try #require(bytes.lastIndex(of: UInt8(ascii: "b")))
        let trimmed = CoreV1.Pod().underlying
        let calls = Mutex(0)
        var reader = ListReader()
        reader.transform = { _ in
            calls.withLock { $0 += 1 }
            return trimmed
        }
        try reader.append(ByteBuffer(bytes: bytes[..<cut]))
        #expect(calls.withLock { $0 } == 1)
        try reader.append(ByteBuffer(bytes: bytes[cut...]))
        #expect(try reader.finish().items == [trimmed, trimmed])
    }
}
