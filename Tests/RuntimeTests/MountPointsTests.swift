import Linux
import Testing

@testable import Runtime

struct MountPointsTests {
    private func arePlain(_ paths: [String], links: [String: String] = ["var/run": "../run"]) throws -> Bool {
        let layer = "/tmp/martlet-mount-points-" + RandomID.make()
        defer { try? Files.removeTree(layer) }
        for name in ["etc", "run", "var", "srv"] { try Files.makeDirectories("\(layer)/\(name)") }
        for (path, target) in links { try Files.replaceLink("\(layer)/\(path)", with: target) }
        return MountPoints(layers: [layer, layer + "/srv"]).arePlain(paths)
    }

    @Test func theMountsOfAnOrdinaryPodArePlain() throws {
        #expect(
            try self.arePlain(["/var/run/secrets/token", "/etc/hosts", "/dev/termination-log", "/srv/a", "/srv/b"])
        )
    }

    @Test(arguments: [
        ["/"], ["/dev/data"], ["/proc/data"], ["/sys/data"], ["/etc"], ["/srv/../data"], ["/srv", "/srv/a"],
        ["/run", "/var/run/a"], ["/var", "/var/run/a"],
    ])
    func mountsInOtherMountsAreNot(paths: [String]) throws {
        #expect(try !self.arePlain(paths))
    }

    @Test(arguments: ["/données", "/srv/a\tb"])
    func pathsBeyondPrintableASCIIAreNot(path: String) throws {
        #expect(try !self.arePlain([path]))
    }

    @Test(arguments: ["data", "var/run", "etc/hosts"])
    func mountsBehindLinksAreNot(link: String) throws {
        #expect(try !self.arePlain(["/data/a", "/var/run/a"], links: [link: "/srv"]))
    }
}
