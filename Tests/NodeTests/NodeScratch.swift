import Linux
import Runtime

/// A directory for one test's runtime, with a pod network of its own.
struct NodeScratch {
    let path: String
    /// The group that pods' groups are below.
    let cgroupParent: String
    private let bridge: String

    /// Where the network's configuration is.
    var networks: String { self.path + "/cni" }

    init() throws {
        let number = UInt32.random(in: 0...UInt32.max)
        self.path = "/tmp/martlet-node-\(number)"
        self.cgroupParent = "/martlet-test-\(number)"
        self.bridge = "mt\(String(number, radix: 16))"
        for name in ["cni", "logs"] { try Files.makeDirectories("\(self.path)/\(name)") }
        let range = "10.\(200 + number % 50).\(number >> 8 % 256 & 0xff).0/24"
        let network = try NetworkTemplate.bridge(
            name: self.bridge,
            bridge: self.bridge,
            podCIDRs: [range],
            dataDirectory: self.path + "/ipam",
            masquerades: false
        )
        try Files.write(network, to: self.networks + "/10-test.conflist")
    }

    /// Removes the directory and the bridge.
    func remove() {
        try? BusyboxImage.run("/sbin/ip", ["link", "delete", self.bridge])
        try? Files.removeTree(self.path)
    }
}
