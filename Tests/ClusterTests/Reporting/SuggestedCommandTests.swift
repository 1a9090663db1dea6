import ArgumentParser
import Foundation
import TestPaths
import Testing

@testable import MartletCommands
@testable import Reporting

/// The commands that messages and findings suggest.
struct SuggestedCommandTests {
    private static let all: [SuggestedCommand] = [
        .up(), .up(.detach), .up(.forceNewCluster), .up(.verbose), .up(.manageFirewall), .up(.newAddress),
        .up(.oneNode), .up(.publish(nodePort: 30080)), .stop(), .stop(.all), .stop(.shutdown), .reset, .status, .check,
        .logs(), .logs("dns"), .supportBundle, .abandon, .unsetConfig(key: "node.ips"), .backup(),
        .backup(volumes: true), .verifyBackup, .restore(), .restore(backup: "/b.tar.age", keyFile: "/key"), .recover,
        .upgrade(), .upgrade(allNodes: true), .createToken(), .createToken(nodeName: "w"), .uploadCertificates,
        .renewCertificates, .listCertificates, .rotateSecrets, .addNode, .startNode("node-2"), .removeNode("node-2"),
        .enterNode("node-2"), .listImages, .importImage, .listVolumes, .recoverVolume(claim: "a/b", copy: "c"),
        .eraseVolume(copy: "c"),
    ]

    @Test(arguments: [nil, "dev"]) func everySuggestedCommandParses(cluster: String?) throws {
        for command in Self.all {
            let rest = command == .enterNode("node-2") ? ["--", "true"] : []
            let words = try ClusterChoice(command.arguments(for: cluster) + rest).words
            #expect(throws: Never.self, "\(words)") {
                // The parser answers a command that lacks its subcommand with the help, which is no error.
                let parsed = try MartletCommand.parseAsRoot(words)
                #expect(type(of: parsed).configuration.subcommands.isEmpty, "\(words)")
            }
        }
    }

    @Test func theListHasEveryCase() throws {
        let path = Repository.path("Sources/Assembly/Reporting/Findings/SuggestedCommand.swift")
        let source = try String(contentsOfFile: path, encoding: .utf8)
        let declared = source.matches(of: /\n    case (\w+)/).map { String($0.1) }
        #expect(Set(declared) == Set(Self.all.map { String("\($0)".prefix { $0 != "(" }) }))
    }

    @Test(arguments: [
        (SuggestedCommand.stop(), "martlet stop --cluster dev"),
        (.stop(.all), "martlet stop --cluster dev --all"),
        (.up(.detach), "martlet cluster start dev"),
        (.up(.publish(nodePort: 80)), "martlet cluster start dev --publish HOST_PORT:80"),
        (.reset, "martlet cluster delete dev"),
        (.restore(backup: "a  b.tar"), "martlet restore 'a  b.tar' --cluster dev"),
        (.createToken(), "martlet token create --print-join-command"),
    ])
    func aCommandForANamedClusterActsOnThatOne(command: SuggestedCommand, line: String) {
        #expect(command.line(for: "dev") == line)
    }

    @Test func aCommandForALocalNodeNamesOnlyItsDirectory() {
        let line = SuggestedCommand.stop().line(in: "/nodes/node 2", for: "dev")
        #expect(line == "martlet stop --data-dir '/nodes/node 2'")
    }
}
