import Linux
import Testing

/// The facts about a machine to which a node adapts.
struct HostTests {
    @Test(arguments: [
        ("ID=debian", "run `apt install nfs-common`"),
        ("VERSION_ID=22\nID=linuxmint\nID_LIKE=\"ubuntu\"", "run `apt install nfs-common`"),
        ("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"", "run `dnf install nfs-utils`"),
        ("ID=\"opensuse-leap\"\nID_LIKE=\"suse opensuse\"", "run `zypper install nfs-client`"),
        ("ID=alpine", "run `apk add nfs-utils`"),
        ("NAME=\"not debian\"\nID=nixos", "install the package that has mount.nfs"),
    ])
    func adviceFitsTheDistribution(osRelease: String, remedy: String) {
        #expect(MissingProgram("mount.nfs", on: Distribution(osRelease: osRelease)).remedy == remedy)
    }

    @Test(arguments: [(200 << 20, 10), (1 << 30, 50), (2 << 30, 100), (Int.max, 100)])
    func defaultsShrinkWithTheMemory(memoryBytes: Int, mebibytes: Int) {
        #expect(MachineMemory.fit(100 << 20, to: memoryBytes) == mebibytes << 20)
    }

    /// The volumes of an image are copied out of an overlay.
    @Test func aTreeIsCopiedBetweenFileSystems() throws {
        let name = "/martlet-copy-\(UInt64.random(in: 0...UInt64.max))"
        let places = ["/dev/shm" + name, CurrentProcess.temporaryDirectory + name]
        defer { for place in places { try? Files.removeTree(place) } }
        for place in places { try Files.makeDirectories(place) }
        try Files.write(Array("content".utf8), to: places[0] + "/file")
        try TreeCopy.copy(places[0], to: places[1]) { false }
        #expect(Files.line(places[1] + "/file") == "content")
    }

    @Test func aUserNamespaceIsKnownByItsMap() {
        #expect(UserNamespace(groupMap: "         0          0 4294967295") == nil)
        #expect(UserNamespace(groupMap: "1 100000 65536\n0 1000 1")?.lastGroup == 65_536)
        #expect(UserNamespace(groupMap: "0 1000 1\n5 100000 10")?.lastGroup == 0)
    }
}
