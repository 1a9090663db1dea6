import APIServer
import ArgumentParser
import Core
import Foundation
import Settings
import Testing
import Transport

@testable import MartletCommands
@testable import NodeConfiguration
@testable import Reporting

/// What kube-apiserver's flags come to where `martlet up` has defaults of its own.
struct ServerFlagsTests {
    private func server(_ arguments: [String]) throws -> APIServer.Configuration {
        let unused = RenewableCertificate(chainPEM: "", privateKeyPEM: "")
        var server = APIServer.Configuration(tls: TLSServerConfiguration(certificate: unused))
        try ClusterOptions(arguments: (["--data-dir=/d"] + arguments).joined(separator: " ")).apply(to: &server)
        return server
    }

    private func audit(_ arguments: String...) throws -> APIServer.AuditConfiguration? {
        try self.server(arguments).audit
    }

    private func admission(_ arguments: String...) throws -> APIServer.Configuration { try self.server(arguments) }

    @Test func theAuditLogIsOnUnlessAFlagSaysOtherwise() throws {
        let usual = try #require(try self.audit())
        #expect(usual == .cluster(path: "/d/audit/audit.log"))
        #expect(usual.sizeBytesMax > 0 && usual.backupsMax > 0 && usual.ageDaysMax > 0)
        #expect(try self.audit("--audit-log-path=") == nil)
        let changed = try #require(
            try self.audit("--audit-log-path=/a", "--audit-log-maxsize=1", "--audit-log-maxage=0")
        )
        #expect(changed.path == "/a")
        #expect(changed.sizeBytesMax == 1 << 20)
        #expect(try self.audit("--audit-log-maxsize=0")?.sizeBytesMax == 0)
        #expect(changed.ageDaysMax == 0)
        #expect(changed.policy == usual.policy)
        #expect(changed.backupsMax == usual.backupsMax)
        // Without a policy kube-apiserver itself logs nothing.
        let alone = try SettingFlags<StandaloneAPIServer>.parse(["--audit-log-path=/a"]).document.checked()
        #expect(try alone.apiServer.audit.configuration(defaults: nil) == nil)
    }

    @Test func numbersOfTheAuditLogAreInRange() throws {
        for flag in ["--audit-log-maxsize", "--audit-log-maxbackup", "--audit-log-maxage"] {
            let error = #expect(throws: BootstrapError.self) { try self.audit("\(flag)=-1") }
            #expect(error?.description.contains("\(flag) -1 must be at least 0") == true)
            #expect(try self.audit("\(flag)=\(Int.max)") != nil)
        }
    }

    @Test func admissionPluginsAreAddedAndTakenAway() throws {
        #expect(try self.admission().enabledAdmissionPlugins == ["NodeRestriction", "DenyServiceExternalIPs"])
        let chosen = try self.admission(
            "--enable-admission-plugins=AlwaysPullImages,EventRateLimit",
            "--disable-admission-plugins=DenyServiceExternalIPs"
        )
        #expect(chosen.enabledAdmissionPlugins == ["NodeRestriction", "AlwaysPullImages", "EventRateLimit"])
        #expect(chosen.disabledAdmissionPlugins == ["DenyServiceExternalIPs"])
        #expect(throws: BootstrapError.self) {
            try self.admission("--enable-admission-plugins=Priority", "--disable-admission-plugins=Priority")
        }
    }

    @Test func theAdmissionConfigurationIsRead() throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "admission-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        func write(_ limit: String) throws {
            let text = """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins:
                - name: EventRateLimit
                  configuration:
                    apiVersion: eventratelimit.admission.k8s.io/v1alpha1
                    kind: Configuration
                    limits:
                    - \(limit)
                """
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        }
        try write("{type: Server, qps: 50, burst: 100}")
        let flag = "--admission-control-config-file=\(path)"
        #expect(try self.admission(flag).admission != AdmissionConfiguration())
        try write("{type: Server, qps: 50}")
        let error = #expect(throws: BootstrapError.self) { try self.admission(flag) }
        #expect(
            error?.description.contains("\(path) cannot be used: limits[0].burst: Invalid value: 0: must be positive")
                == true
        )
    }

    /// Also a machine whose only address is one that it gave itself for want of another (RFC 3927).
    @Test func nodesAreWhereOthersReachThem() throws {
        for address in ["127.0.0.1", "127.9.9.9", "169.254.3.4", "0.0.0.0", "224.0.0.1", "::1", "fe80::1"] {
            #expect(throws: BootstrapError.self) { try ClusterOptions(arguments: "--node-ip \(address)") }
        }
        #expect(try ClusterOptions(arguments: "--node-ip 192.0.2.1").nodeAddress == "192.0.2.1")
        #expect(IPAddress(try ClusterOptions(arguments: "").nodeAddress)?.isGlobalUnicast == true)
    }
}
