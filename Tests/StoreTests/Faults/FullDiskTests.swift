import Foundation
import Store
import TestSupport
import Testing

/// A store alone on a disk that fills up.
@Suite(.isolatedRoot, .timeLimit(.minutes(3)))
struct FullDiskTests {
    @Test func refusesWritesServesReadsAndResumes() async throws {
        let directory = try TemporaryDirectory()
        let disk = try SmallDisk(on: directory.path, megabytes: 24)
        var acknowledged: [UInt8: [UInt8]] = [:]
        try await withServedStore(
            dataDirectory: directory.path + "/store",
            configure: { $0.segmentBytes = 1 << 20 }
        ) { port, member in
            _ = try await member.put([0], [0])
            try disk.fill()
            var failure: StoreError?
            for number in 1...UInt8.max where failure == nil {
                let value = [UInt8](repeating: number, count: 200 << 10)
                do {
                    _ = try await member.put([number], value)
                    acknowledged[number] = value
                } catch let error as StoreError {
                    failure = error
                }
            }
            #expect(failure != nil)
            // The one that met the full disk may be written yet; from then on nothing is taken.
            let next = await #expect(throws: StoreError.self) { try await member.put([0], [1]) }
            #expect(next?.code == .noSpace)
            #expect(next?.message == "etcdserver: mvcc: database space exceeded")
            #expect(try await PlainAnswer.get("/health", port).text == #"{"health":"false","reason":"ALARM NOSPACE"}"#)
            #expect(member.writeBlocker?.hasPrefix("the disk is full") == true)
            #expect(try await member.get([0]).value?.value == [0])

            try disk.empty()
            try await eventually { (try? await member.put([0], [2])) != nil }
            #expect(try await PlainAnswer.get("/health", port).text == #"{"health":"true","reason":""}"#)
            #expect(member.writeBlocker == nil)
            for (key, value) in acknowledged { #expect(try await member.get([key]).value?.value == value) }
        }
        // A start on a full disk waits for room.
        try disk.fill()
        async let started = StoreMember.open(dataDirectory: directory.path + "/store", logger: silentLogger)
        try disk.empty()
        let member = try await started
        #expect(try await member.get([0]).value?.value == [2])
        for (key, value) in acknowledged { #expect(try await member.get([key]).value?.value == value) }
        await member.shutdown()
    }
}
