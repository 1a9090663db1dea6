import APIRules
import Core
import KubernetesAPI
import Testing
import Wire

/// JSON that is written straight from an object's bytes.
struct ProtobufJSONTests {
    private static func text(_ bytes: [UInt8]?) -> String { bytes.map { String(decoding: $0, as: UTF8.self) } ?? "nil" }

    /// Objects of every kind, at random, are written as by way of a message.
    @Test(arguments: 0..<20)
    func isWhatTheMessageGives(seed: Int) throws {
        var random = RandomMessage(seed: UInt64(seed))
        for resource in ResourceRegistry.builtIn.resources {
            var object = random.message(resource.schema)
            if seed % 2 == 0 { Defaults.apply(to: &object) }
            let bytes = object.protobuf()
            // Some texts have a zero, which no decoder takes.
            guard let decoded = try? Message(resource.schema, protobuf: bytes) else {
                #expect(ProtobufJSONEncoder.encode(resource.schema, bytes[...]) == nil)
                continue
            }
            let given = ProtobufJSONEncoder.encode(resource.schema, bytes[...])
            let wanted = MessageJSONEncoder.encode(decoded)
            guard given != wanted else { continue }
            let left = Self.text(given)
            let right = Self.text(wanted)
            let same = max(zip(left, right).prefix { $0 == $1 }.count - 40, 0)
            let leftPart = left.dropFirst(same).prefix(120)
            let rightPart = right.dropFirst(same).prefix(120)
            Issue.record("\(resource.plural): \(leftPart) / \(rightPart)")
        }
    }

    @Test func partsOfAMessageAreMerged() throws {
        let first = CoreV1.Pod {
            $0.metadata.name = "a"
            $0.metadata.labels = ["b": "1", "a": "2"]
        }
        let second = CoreV1.Pod {
            $0.metadata.resourceVersion = "7"
            $0.metadata.name = "é\u{2028}<"
        }
        let bytes = first.protobuf() + second.protobuf()
        let text = Self.text(ProtobufJSONEncoder.encode(CoreV1.Pod.schema, bytes[...]))
        let metadata =
            #"{"name":"é\u2028\u003c","resourceVersion":"7","labels":{"a":"2","b":"1"}}"#
        #expect(text.hasPrefix(#"{"kind":"Pod","apiVersion":"v1","metadata":"# + metadata))
    }

    /// A container that could not be started has the epoch as its start, which is a moment as any other.
    @Test func theEpochIsNotNoTime() throws {
        let pod = CoreV1.Pod { $0.status.startTime = MetaV1.Time(Instant(nanosecondsSinceEpoch: 0)) }
        let bytes = pod.protobuf()
        let read = try Message(CoreV1.Pod.schema, protobuf: bytes)
        #expect(read == pod.underlying)
        for json in [ProtobufJSONEncoder.encode(CoreV1.Pod.schema, bytes[...]), MessageJSONEncoder.encode(read)] {
            #expect(Self.text(json).contains(#""startTime":"1970-01-01T00:00:00Z""#))
            #expect(!Self.text(json).contains("creationTimestamp"))
        }
    }

    /// Whatever bytes there are, there is an answer; and where there is JSON, a decoder gives the same.
    @Test(arguments: 0..<12)
    func brokenBytesAreRefused(seed: Int) throws {
        var random = RandomMessage(seed: UInt64(seed))
        var bytes: [UInt8] = []
        while bytes.isEmpty { bytes = random.message(CoreV1.Pod.schema).protobuf() }
        for step in 0..<100 {
            let place = (step * 7919 + seed * 104_729) % bytes.count
            let old = bytes[place]
            bytes[place] = UInt8(truncatingIfNeeded: step * 31 + seed)
            let given = ProtobufJSONEncoder.encode(CoreV1.Pod.schema, bytes[...])
            if let given, let decoded = try? Message(CoreV1.Pod.schema, protobuf: bytes) {
                #expect(given == MessageJSONEncoder.encode(decoded), "seed \(seed), step \(step)")
            }
            bytes[place] = old
        }
    }
}
