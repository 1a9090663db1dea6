import APIServer
import Documents
import Identity
import KubernetesAPI
import Testing
import Transport

/// Holds our answers against those that kube-apiserver 1.37 gave to the same requests (`Transcripts/README.md`).
struct ParityTests {
    @Test(arguments: try ParityRecording.names())
    func answersAreTheOriginals(name: String) async throws {
        var transcript = try ParityRecording(name)
        if let original = try ParityClient.original() { try await Self.record(&transcript, from: original) }
        try #require(!transcript.exchanges.isEmpty)
        let key = try await ServiceAccountKey()
        let hasOwnBootstrap = name == "families" || name == "gated"
        try await TestServer.run(store: hasOwnBootstrap ? MemoryStore() : nil) {
            $0.serviceAccountKey = key
            if name == "families" { $0.serviceCIDRs = ["fd00:96::/108", "10.96.0.0/12"] }
            guard name == "gated" else { return }
            // A gate that is set explicitly also serves the beta version of its kind.
            $0.features = FeatureGates([.clusterTrustBundle, .draDeviceTaintRules, .storageVersionMigrator])
        } _: { [transcript] server in
            var client = try ParityClient(client: server.admin)
            for exchange in transcript.exchanges {
                let ours = try await client.answer(to: exchange.request)
                guard let deviation = exchange.deviation else {
                    let differences = Self.differences(ours, from: exchange.answer)
                    #expect(differences.isEmpty, "\(exchange.request)")
                    continue
                }
                #expect(ours["code"]?.integer == Int64(deviation.prefix(3)), "\(exchange.request)")
                #expect(ours != exchange.answer, "no deviation any more: \(exchange.request)")
            }
        }
    }

    private static func record(_ transcript: inout ParityRecording, from original: ParityClient) async throws {
        var client = original
        for index in transcript.exchanges.indices {
            transcript.exchanges[index].answer = try await client.answer(to: transcript.exchanges[index].request)
        }
        await client.client.shutdown()
        try transcript.write()
    }

    private static func differences(_ ours: JSONValue?, from theirs: JSONValue?, at path: String = "") -> [String] {
        switch (ours, theirs) {
        case _ where ours == theirs: []
        case (.object(let ours), .object(let theirs)):
            Set(ours.keys + theirs.keys).flatMap { Self.differences(ours[$0], from: theirs[$0], at: "\(path).\($0)") }
        case (.array(let ours), .array(let theirs)) where ours.count == theirs.count:
            ours.indices.flatMap { Self.differences(ours[$0], from: theirs[$0], at: "\(path)[\($0)]") }
        default: ["\(path): \(ours?.text ?? "nothing") instead of \(theirs?.text ?? "nothing")"]
        }
    }
}
