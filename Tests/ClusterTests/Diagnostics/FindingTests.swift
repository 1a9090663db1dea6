import Core
import Testing

@testable import ClusterPKI
@testable import Diagnostics
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// The judgements of `martlet status`, `check` and `support-bundle`, for faults that no namespace can have.
struct FindingTests {
    private static let now = Int64(1_800_000_000)
    private static let day = Int64(86_400)

    private func findings(_ change: (inout NodeStatus) -> Void) -> [String] {
        var status = NodeStatus(name: "one", role: "single", address: "192.0.2.1", time: Self.now)
        status.process = 7
        status.startedAt = Self.now - Self.day
        status.host.uplink = "eth0"
        change(&status)
        return status.findings().map(\.what)
    }

    @Test func problemsOfTheHostAreNamed() {
        #expect(self.findings { _ in } == [])
        #expect(
            self.findings {
                $0.host.trackedConnections = 950
                $0.host.trackedConnectionsMax = 1000
            }
                == ["the conntrack table has 950 of 1000 entries"]
        )
        #expect(
            self.findings { $0.host.missingCgroupControllers = ["memory"] }
                == ["the kernel's memory cgroup is off, so containers have no such limits"]
        )
        #expect(
            self.findings {
                $0.host.podMTU = 1450
                $0.host.podMTUMax = 1350
            }
                == ["pods have an MTU of 1450, but eth0 carries only 1350 for them"]
        )
        #expect(self.findings { $0.host.disks = [.init(path: "/", freeBytes: 11 << 30, capacityBytes: 1 << 40)] } == [])
    }

    @Test func aLostMemberIsRemovedByRecoveryIfThereIsNoQuorum() {
        func remedy(members: Int) -> String {
            var status = NodeStatus(name: "one", role: "control-plane", address: "192.0.2.1", time: Self.now)
            status.process = 7
            status.host.uplink = "eth0"
            status.store = (0..<members).map { .init(name: "\($0)", failure: $0 == 1 ? "no answer" : nil) }
            return status.findings().first?.remedy ?? ""
        }
        #expect(remedy(members: 2).hasSuffix("run `martlet recover`, then run `kubectl delete node 1`"))
        #expect(remedy(members: 3).hasSuffix("if that is not possible, run `kubectl delete node 1`"))
    }

    @Test func aStoreThatHasALeaderHasAQuorum() {
        let learner = MemberReport(name: "learner", failure: "no answer")
        #expect(
            self.findings { $0.store = [.init(name: "voter", knowsLeader: true), learner] }
                == ["the store's member learner does not answer"]
        )
    }

    @Test func aWorkerNamesAKubeletThatCannotServe() {
        #expect(self.findings { $0.awaitsServingCertificate = true }.first?.hasPrefix("the kubelet has no") == true)
        #expect(
            self.findings {
                $0.awaitsServingCertificate = true
                $0.startedAt = Self.now
            } == []
        )
        let cutOff = self.findings {
            $0.role = "worker"
            $0.apiFailure = "i/o timeout"
            $0.awaitsServingCertificate = true
            $0.components = [.init(name: "runtime", failure: "its socket does not answer")]
        }
        #expect(cutOff == ["the API does not serve", "runtime is unhealthy"])
    }

    @Test func theProxiesOfTheServiceAreSeen() {
        let lines = ["# HTTP_PROXY=old", "MARTLET_FLAGS=-v", #"https_proxy="http://a:b=@proxy:3128""#, "NO_PROXY=x"]
        #expect(NodeProxies.variables(in: lines) == ["HTTPS_PROXY": "http://a:b=@proxy:3128", "NO_PROXY": "x"])
    }

    @Test func aWrongClockIsNamed() {
        #expect(
            self.findings {
                $0.role = "worker"
                $0.clockSkewSeconds = -7200
            }
                == ["this machine's clock is 2h behind the control plane's"]
        )
        #expect(
            self.findings { $0.clockSkewSeconds = 7200 }
                == ["this machine's clock is 2h ahead of the other control planes'"]
        )
        #expect(
            self.findings {
                $0.certificates = [CertificateValidity(name: "ca", notBefore: Self.now + Self.day, notAfter: .max)]
            }
                == ["this machine's clock is 1d behind the certificate ca"]
        )
        #expect(self.findings { $0.nodes = [.init(name: "two", isReady: true, renewedAt: .min)] }.count == 1)
    }

    @Test func eitherOfTwoClocksMayBeTheWrongOne() {
        var status = NodeStatus(name: "one", role: "worker", address: "192.0.2.1", time: Self.now)
        status.process = 7
        status.clockSkewSeconds = -7200
        #expect(
            status.findings().filter { $0.kind == .clockWrong }.map { RemedyStep.sentence($0.steps) }
                == ["run `timedatectl set-ntp true` here, then do the same on the control planes"]
        )
        let failure = "x509: certificate has expired or is not yet valid"
        status.store = ["one", "two", "three"].map { .init(name: $0, failure: failure) }
        #expect(status.findings().first { $0.kind == .quorumLost }?.steps.first?.action == .setClock)
    }

    @Test func onlyLateCertificatesAndBackupsNeedAttention() {
        func certificate(daysLeft: Int64) -> [String] {
            let end = Self.now + daysLeft * Self.day
            return self.findings {
                $0.certificates = [CertificateValidity(name: "a", notBefore: end - 365 * Self.day, notAfter: end)]
            }
        }
        #expect(certificate(daysLeft: 40) == [])
        #expect(certificate(daysLeft: 3) == ["the certificate a expires in 3d"])
        func backup(hoursAgo: Int64) -> [String] {
            self.findings {
                $0.backupIntervalSeconds = Self.day
                $0.lastBackup = .init(time: Self.now - hoursAgo * 3600, path: "/b")
            }
        }
        #expect(backup(hoursAgo: 24) == [])
        #expect(backup(hoursAgo: 26) == ["the scheduled backup is 2h overdue"])
    }

    @Test(arguments: [
        ("proxy=http://ada:p@ss@proxy:3128 failed", "proxy=http://[redacted]@proxy:3128 failed"),
        ("HTTPS_PROXY=ada:pass@proxy", "[redacted]@proxy"),
        ("GET https://cdn/blob?signature=1 failed", "GET https://cdn/blob?[redacted] failed"),
        ("join --token abcdef.0123456789abcdef now", "join --token [redacted] now"),
        ("saw (abcdef.0123456789abcdef)", "saw (abcdef.[redacted])"),
        ("Authorization: Bearer abc def", "Authorization: Bearer [redacted] def"),
        (#"{"password": "two words", "user": "ada"}"#, #"{"password": "[redacted]", "user": "ada"}"#),
        (#"token="a b" Secret=c d"#, #"token="[redacted]" Secret=[redacted] d"#),
        (
            "a\n-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END EC PRIVATE KEY-----\nb",
            "a\n[redacted]\n[redacted]\n[redacted]\nb"
        ),
        ("pull host:5000/app@sha256:12 to 10.0.0.1", "pull host:5000/app@sha256:12 to 10.0.0.1"),
    ])
    func credentialsAreRemoved(text: String, expected: String) {
        #expect(Redaction.text(text) == expected)
    }

    @Test func defaultGatewaysAreRead() {
        let four =
            "Iface Destination Gateway Flags RefCnt Use Metric Mask\neth0\t00000000\t010200C0\t0003\t0\t0\t0\t00000000"
        let zeros = String(repeating: "0", count: 32)
        let six = ["fe80", "fd00"].map { "\(zeros) 00 \(zeros) 00 \($0)\(zeros.prefix(27))1 0 0 0 3 eth0" }
        let gateways = ProbeTargets.gateways(ipv4: four, ipv6: six.joined(separator: "\n"))
        #expect(gateways.map(\.description) == ["192.0.2.1", "fd00::1"])
    }
}
