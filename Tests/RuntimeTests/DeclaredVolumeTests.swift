import Linux
import RPCMessages
import Testing
import Wire

@testable import Runtime

/// The volumes that an image's configuration declares.
struct DeclaredVolumeTests {
    @Test func theyBeginWithNothingFromOutsideOfTheImage() throws {
        let root = "/tmp/martlet-volumes-\(RandomID.make().prefix(12))"
        defer { try? Files.removeTree(root) }
        for directory in [root + "/outside", root + "/layer/own"] {
            try Files.makeDirectories(directory)
            try Files.write([1], to: directory + "/file")
        }
        try Files.replaceLink(root + "/layer/link", with: root + "/outside")
        let text = #"{"config":{"Volumes":{"/../outside":{},"/link":{},"/own":{}}},"rootfs":{"diff_ids":[]}}"#
        let volumes = ImageVolumes(
            system: LinuxSystemCalls(),
            directory: root + "/volumes",
            view: root + "/view",
            layers: [root + "/layer"]
        )
        let mounts = try volumes.make(try ImageConfiguration(checking: Array(text.utf8), "it"), besides: [])
        let names = try mounts.map { try Files.names(in: $0.hostPath) }
        #expect(names == [[], [], ["file"]])
    }
}
