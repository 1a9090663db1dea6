import Crypto
import Linux
import TestSupport
import Testing

@testable import Backup
@testable import Node
@testable import NodeState
@testable import Reporting

/// The kinds of key that a backup takes, beside the real age.
@Suite(.needs("/usr/bin/age")) struct BackupKeyTests {
    private static let recipient = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
    private static let ssh = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHsKLqeplhpW+uObz5dvMgjz1OxfM/XXUB+VHtZ6isGN ada@home"

    /// Returns a worker with a volume, the identities `a` to `c`, and their recipients `a.pub` to `c.pub`.
    private func makeFixture() async throws -> BackupFixture {
        let fixture = try BackupFixture()
        try await fixture.shell(
            "volume v; for k in a b c; do age-keygen -o $k 2> /dev/null; age-keygen -y $k > $k.pub; done"
        )
        return fixture
    }

    @Test func onlyTheIdentitiesOpenABackupToRecipients() async throws {
        let fixture = try await self.makeFixture()
        try await fixture.shell("{ echo '# Ada'; cat a.pub; echo; cat b.pub; } > both")
        try await fixture.backUp(key: BackupKey.encrypting(path: "\(fixture.root)/both"))
        for identity in ["a", "b"] {
            #expect(try await fixture.shell("age -d -i \(identity) backup.tar | tar -xO volume-names") == "v\n")
            #expect(try await fixture.verify(keyFile: "\(fixture.root)/\(identity)").hasPrefix(fixture.root))
        }
        for (file, cause) in [("a.pub", "only encrypts"), ("both", "only encrypts"), ("c", "another key")] {
            let error = await #expect(throws: BootstrapError.self) {
                try await fixture.verify(keyFile: "\(fixture.root)/\(file)")
            }
            #expect(error?.message.contains(cause) == true)
        }
    }

    @Test(arguments: ["a.pub", "a", "passphrase"])
    func theRemedyForAScheduledBackupNamesNoFileThatCannotOpenIt(name: String) async throws {
        let fixture = try await self.makeFixture()
        try await fixture.shell("mkdir b.d; touch b.d/martlet-w-1.tar.age; head -c 32 /dev/zero | base64 > passphrase")
        let path = "\(fixture.root)/\(name)"
        let flags = ["--backup-dir": "\(fixture.root)/b.d", "--backup-volumes": "true", "--backup-key-file": path]
        #expect(try await fixture.options(flags).lastBackup()?.keyFile == (name == "a.pub" ? "IDENTITY" : path))
    }

    @Test func anIdentityEncryptsToItsRecipient() async throws {
        let fixture = try await self.makeFixture()
        try await fixture.shell("grep -v '#' a > bare")
        try await fixture.backUp(key: BackupKey.encrypting(path: "\(fixture.root)/bare"))
        #expect(try await fixture.shell("age -d -i a backup.tar | tar -xO volume-names") == "v\n")
    }

    @Test func anIdentityOpensWhatAgeEncryptsToSeveralKindsOfKey() async throws {
        let fixture = try await self.makeFixture()
        try await fixture.backUp()
        try await fixture.shell("age -r '\(Self.ssh)' -R b.pub -R a.pub -o sealed backup.tar; mv sealed backup.tar")
        #expect(try await fixture.verify(keyFile: "\(fixture.root)/a").hasSuffix("1 volume of the node w"))
    }

    @Test func anArmoredFileIsNotCalledUnencrypted() async throws {
        let fixture = try await self.makeFixture()
        try await fixture.backUp()
        try await fixture.shell("age --armor -R a.pub -o sealed backup.tar; mv sealed backup.tar")
        let error = await #expect(throws: BootstrapError.self) {
            try await fixture.verify(keyFile: "\(fixture.root)/a")
        }
        #expect(error?.message.contains("age --decrypt") == true)
    }

    @Test(arguments: [
        ssh, "restrict \(ssh)", "age1pq1" + String(repeating: "q", count: 1952),
        "age1yubikey1" + String(repeating: "q", count: 59), "AGE-PLUGIN-YUBIKEY-1" + String(repeating: "Q", count: 40),
        String(recipient.dropLast()), recipient.uppercased(), "Public key: \(recipient)", "# public key: \(recipient)",
        "\u{FEFF}\(recipient)", "\(recipient)\n\(ssh)", "\(recipient),\(recipient)",
        Bech32.encode([UInt8](repeating: 0, count: 32), prefix: "age"),
    ])
    func noOtherKeyIsTakenForAPassphrase(text: String) async throws {
        let fixture = try await self.makeFixture()
        try Files.write(Array(text.utf8), to: "\(fixture.root)/key")
        await #expect(throws: BootstrapError.self) {
            try await fixture.backUp(key: BackupKey(path: "\(fixture.root)/key"))
        }
        #expect(!Files.exists("\(fixture.root)/backup.tar"))
    }

    /// Earlier versions took any line for a passphrase.
    @Test(arguments: [("a.pub", "a.pub", true), ("a.pub", "a", true), ("ssh", "ssh", true), ("bare", "bare", false)])
    func aBackupWithAKeyAsItsPassphraseStillOpens(passphrase: String, opener: String, warns: Bool) async throws {
        let fixture = try await self.makeFixture()
        try await fixture.backUp()
        let line = try await fixture.shell(
            "echo '\(Self.ssh)' > ssh; grep -v '#' a > bare; tr -d '\\n' < \(passphrase)"
        )
        let plain = try Files.read("\(fixture.root)/backup.tar")
        let file = try Descriptor(path: "\(fixture.root)/backup.tar", [.writeOnly, .truncate])
        let writer = try AgeFile.Writer(file, to: [.passphrase(line, workFactor: 4)], fileKey: .init(size: .bits128))
        try plain.withUnsafeBytes(writer.write)
        try writer.finish()
        let verdict = try await fixture.verify(keyFile: "\(fixture.root)/\(opener)")
        #expect(verdict.hasSuffix("1 volume of the node w"))
        #expect(verdict.hasPrefix("Warning: an earlier version has taken a public key") == warns)
    }
}
