import Archives
import Linux
import Logging
import TestSupport
import Testing

@testable import Runtime

@Suite(.isolatedRoot) struct LayerTests {
    private func withScratch(_ body: (String) throws -> Void) throws {
        let path = "/tmp/martlet-layer-\(RandomID.make().prefix(12))"
        try Files.makeDirectories(path + "/in")
        try Files.makeDirectories(path + "/out")
        defer { try? Files.removeTree(path) }
        try body(path)
    }

    private var workers: ImageWorkers { ImageWorkers(logger: Logger(label: "test")) }

    /// Unpacks a layer as a pull does, in a confined worker.
    private func extract(archive: String, to directory: String) throws -> LayerExtractor.Content {
        let file = try Descriptor(path: archive, .readOnly)
        let unpacking = WorkerJob.Unpacking(kind: .layer, name: archive, directory: directory)
        return try self.workers.unpack(unpacking, returning: LayerExtractor.Content.self) { try file.read(into: $0) }
    }

    private func shell(_ script: String) throws { try BusyboxImage.run("/bin/sh", ["-ec", script]) }

    private func output(_ program: String, _ arguments: [String]) throws -> String {
        let child = Child(path: program, arguments: arguments, environment: ["PATH=/bin:/usr/bin"])
        return String(decoding: try child.run(silenceMilliseconds: 5000).output, as: UTF8.self)
    }

    @Test(arguments: ["", "| gzip", "| zstd -q", "| xz -0"])
    func everythingInALayerIsKept(_ compression: String) throws {
        try self.withScratch { path in
            try self.shell(
                """
                cd \(path)/in; mkdir -p d/e; echo text >d/file; ln d/file d/hard; ln -s ../x d/soft; mkfifo d/fifo
                cp /bin/true d/suid; chmod 4755 d/suid; chown 12:34 d/file; mknod d/null c 1 3; chmod 2700 d/e
                touch -d '2020-01-02 03:04:05 UTC' d/file d/e d
                tar --numeric-owner -cf - . \(compression) >\(path)/layer
                """
            )
            let content = try self.extract(archive: path + "/layer", to: path + "/out")
            let list = #"find d | LC_ALL=C sort | xargs stat -c '%n %F %a %u:%g %h %Y %t:%T %N'"#
            let left = try self.list(path + "/in", list)
            let right = try self.list(path + "/out", list)
            #expect(left == right)
            #expect(left.contains("d/suid regular file 4755"))
            // The digest is of the uncompressed layer, whatever came.
            let plain = try self.output("/bin/sh", ["-c", "tar --numeric-owner -C \(path)/in -cf - . | sha256sum"])
            #expect(plain.hasPrefix(content.diffID.hex))
        }
    }

    private func list(_ directory: String, _ command: String) throws -> String {
        // Times of links and devices' directories are those of the archive; access times are not compared.
        try self.output("/bin/sh", ["-c", "cd \(directory) && \(command)"])
    }

    @Test func aFileMayReplaceATreeAndHaveAnyName() throws {
        try self.withScratch { path in
            try self.shell(
                """
                cd \(path)/in; mkdir -p d/e other; touch d/e/f größe; ln größe other/link
                LC_ALL=C.UTF-8 tar --format=pax -cf ../layer d größe other
                rm -r d; echo text >d; tar --format=pax -rf ../layer d
                """
            )
            _ = try self.extract(archive: path + "/layer", to: path + "/out")
            #expect(try Files.names(in: path + "/out") == ["d", "größe", "other"])
            #expect(Files.line(path + "/out/d") == "text")
            #expect(Files.exists(path + "/out/other/link"))
        }
    }

    @Test func aWorkerIsConfined() async throws {
        let path = "/tmp/martlet-layer-\(RandomID.make().prefix(12))"
        try Files.makeDirectories(path + "/marker")
        defer { try? Files.removeTree(path) }
        let job = WorkerJob.unpack(WorkerJob.Unpacking(kind: .layer, name: "layer", directory: path))
        let running = try ImageWorker.start(job, among: self.workers)
        defer { withExtendedLifetime(running) {} }
        let process = "/proc/\(running.worker.pid)"
        // The harness may have a filter of its own, but the worker drops its capabilities just before it adds one.
        try await eventually {
            let status = Files.line(process + "/status") ?? ""
            return status.contains("CapEff:\t000000028820001b") && status.contains("Seccomp:\t2")
        }
        #expect(try Files.names(in: process + "/root") == ["proc", "tree"])
        #expect(try Files.names(in: process + "/root/tree") == ["marker"])
        let limits = try #require(Files.line(process + "/limits"))
        #expect(limits.contains(/Max data size +1073741824\s/) && limits.contains(/Max cpu time +3600\s/))
        try self.shell("mknod \(path)/null c 1 3")
        #expect(Files.exists(process + "/root/tree/null"))
        #expect(throws: SyscallError.self) { try Descriptor(path: process + "/root/tree/null", .readOnly) }
    }

    @Test func whiteoutsBecomeOverlays() throws {
        try self.withScratch { path in
            try self.shell(
                """
                mkdir -p \(path)/low/keep \(path)/low/gone; cd \(path)/low
                echo 1 >gone/f; echo 1 >a; echo 1 >keep/old
                cd \(path)/in; mkdir -p keep; touch .wh.a .wh.gone keep/.wh..wh..opq keep/new; tar -cf \(path)/layer .
                """
            )
            try self.withOverlay(path) { merged in
                let names = try Files.names(in: merged)
                #expect(names == ["keep"])
                #expect(try Files.names(in: merged + "/keep") == ["new"])
            }
        }
    }

    /// Unpacks the layer and shows it on top of `low`.
    private func withOverlay(_ path: String, _ body: (String) throws -> Void) throws {
        _ = try self.extract(archive: path + "/layer", to: path + "/out")
        let system = LinuxSystemCalls()
        for name in ["upper", "work", "merged"] { try Files.makeDirectories("\(path)/\(name)") }
        let data = "lowerdir=\(path)/out:\(path)/low,upperdir=\(path)/upper,workdir=\(path)/work"
        try system.mount(Mount(source: "overlay", target: path + "/merged", type: "overlay", data: data))
        defer { try? system.unmount(path + "/merged") }
        try body(path + "/merged")
    }

    @Test func deletionsCountTwiceInAnyOrderAndForLowerLayersAlone() throws {
        try self.withScratch { path in
            // Neither the directories of markers nor those of files have entries of their own.
            try self.shell(
                """
                mkdir -p \(path)/low/before \(path)/low/after \(path)/low/emptied \(path)/low/again; cd \(path)/low
                touch gone replaced before/old after/old emptied/old again/old
                cd \(path)/in; mkdir before after emptied again
                touch .wh.gone .wh.none .wh.replaced replaced .wh.again again/new
                touch before/.wh..wh..opq before/new after/.wh..wh..opq after/new emptied/.wh..wh..opq
                tar -cf ../layer .wh.gone .wh.gone .wh.none replaced .wh.replaced .wh.again again/new \
                    before/.wh..wh..opq before/new after/new after/.wh..wh..opq emptied/.wh..wh..opq
                """
            )
            try self.withOverlay(path) { merged in
                let names = try Files.names(in: merged)
                #expect(names == ["after", "again", "before", "emptied", "replaced"])
                for name in ["after", "again", "before"] {
                    #expect(try Files.names(in: "\(merged)/\(name)") == ["new"], "\(name)")
                }
                #expect(try Files.names(in: merged + "/emptied").isEmpty)
            }
        }
    }

    @Test func directoriesThatALayerDoesNotListStayAsTheyWere() throws {
        try self.withScratch { path in
            // The layer between has none of them. The root is nobody's, whatever its entry says.
            try self.shell(
                """
                cd \(path)/in; mkdir -p shared home/user; chmod 1777 shared; chown 1000:1001 home/user
                chmod 700 home/user .; touch -d '2020-01-02 03:04:05 UTC' shared
                tar -cf ../1 .; touch file shared/f home/user/f; tar -cf ../2 file
                mkdir new; touch new/f; tar -cf ../3 shared/f home/user/f new/f
                """
            )
            let store = try ImageStore(directory: path + "/images")
            let blobs = try (1...3).map { try store.content.store(try Files.read("\(path)/\($0)")) }
            let layers = LayerStore.chain(blobs.map { (blob: $0, diffID: $0) })
            for layer in layers { try store.layers.unpack(layer) }
            let top = try #require(layers.last.map { store.layers.directory($0.name) })
            #expect(try FileStatus(top + "/shared").permissions == 0o1777)
            #expect(try FileStatus(top + "/shared").modifiedSeconds == 1_577_934_245)
            let home = try FileStatus(top + "/home/user")
            #expect(home.permissions == 0o700 && home.user == 1000 && home.group == 1001)
            for name in ["", "/home", "/new"] {
                let status = try FileStatus(top + name)
                #expect(status.permissions == 0o755 && status.user == 0, "\(name)")
            }
        }
    }

    @Test(arguments: [
        // A name that climbs out.
        "mkdir x; echo evil >x/evil; tar -P --transform 's,^x,../..,' -cf ../layer x/evil",
        // A link to the outside, then a file through it.
        "ln -s $OUT way; tar -cf ../layer way; rm way; mkdir way; echo evil >way/evil; tar -rf ../layer way/*",
        // A relative link that climbs.
        "ln -s ../../outside way; tar -cf ../layer way; rm way; mkdir way; echo evil >way/evil; tar -rf ../layer way/*",
        // An opaque marker that climbs out through a directory that is not there yet.
        "touch m; tar -P --transform 's,^m,x/../../outside/evil/.wh..wh..opq,' -cf ../layer m",
        // A hard link to a file of the host.
        "echo evil >f; ln f g; tar -P --transform \"flags=h;s,^f$,$OUT/../layer,\" -cf ../layer f g",
    ])
    func nothingIsWrittenOutside(_ script: String) throws {
        try self.withScratch { path in
            try Files.makeDirectories(path + "/outside")
            try self.shell("OUT=\(path)/outside; cd \(path)/in; \(script)")
            _ = try? self.extract(archive: path + "/layer", to: path + "/out")
            #expect(try Files.names(in: path + "/outside").isEmpty)
            #expect(!Files.exists(path + "/evil"))
            #expect(Files.identity(of: path + "/out/g")?.inode != Files.identity(of: path + "/layer")?.inode)
            #expect(try Files.names(in: path) == ["in", "layer", "out", "outside"])
        }
    }

    /// The layer is unpacked without a worker, whose confinement would hide a mistake.
    @Test(arguments: [
        "ln -s $OUT way; ln -P way twin; tar -cf ../layer way twin",
        "ln -s $OUT way; tar -cf ../layer way; rm way; mkdir -m 755 way; tar -rf ../layer way",
    ])
    func noModeIsChangedThroughALink(_ script: String) throws {
        try self.withScratch { path in
            try Files.makeDirectories(path + "/outside")
            try Files.setMode(path + "/outside", 0o700)
            try self.shell("OUT=\(path)/outside; cd \(path)/in; \(script)")
            _ = try? LayerExtractor.extract(archive: path + "/layer", to: path + "/out")
            #expect(try FileStatus(path + "/outside").permissions == 0o700)
        }
    }

    @Test func aLayerMayComeInPieces() throws {
        try self.withScratch { path in
            // Zeros behind a compressed stream are no part of it, but come as well.
            try self.shell("cd \(path)/in; echo text >f; tar -czf ../layer f; head -c 3000 /dev/zero >>../layer")
            let file = try Descriptor(path: path + "/layer", .readOnly)
            var received = 0
            _ = try LayerExtractor.extract("layer", into: DiskRoom(directory: path + "/out")) { buffer in
                let count = try file.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(7)))
                received += count
                return count
            }
            #expect(Files.line(path + "/out/f") == "text")
            let size = try file.size()
            #expect(Int64(received) == size, "all of it is there before it counts as durable")
        }
    }

    @Test func damageIsSeen() throws {
        try self.withScratch { path in
            try self.shell(
                "cd \(path)/in; head -c 300000 /dev/urandom >f; tar -czf ../layer f; truncate -s 100000 ../layer"
            )
            #expect(throws: RuntimeError.self) {
                _ = try self.extract(archive: path + "/layer", to: path + "/out")
            }
        }
    }
    @Test(.enabled("needs python3") { Files.exists("/usr/bin/python3") })
    func extendedAttributesAreKept() throws {
        try self.withScratch { path in
            // A file capability (cap_net_raw), as ping has it, and an attribute of the user's.
            let capability = "bytes.fromhex('0100000200200000000000000000000000000000')"
            try self.shell(
                """
                cd \(path)/in; cp /bin/true ping
                python3 -c "import os; os.setxattr('ping', 'security.capability', \(capability))"
                python3 -c "import os; os.setxattr('ping', 'user.note', b'hello')"
                ln -s ping link
                python3 -c "import os; os.setxattr('link', 'trusted.note', b'hi', follow_symlinks=False)"
                tar --xattrs --xattrs-include='*' -cf ../layer ping link
                """
            )
            _ = try self.extract(archive: path + "/layer", to: path + "/out")
            let command =
                "python3 -c \"import os; print([(n, os.getxattr('ping', n)) for n in sorted(os.listxattr('ping'))])\""
            let left = try self.list(path + "/in", command)
            let right = try self.list(path + "/out", command)
            #expect(left == right)
            #expect(left.contains("security.capability"))
            let note = "python3 -c \"import os; print(os.getxattr('link', 'trusted.note', follow_symlinks=False))\""
            #expect(try self.list(path + "/out", note) == "b'hi'\n")
        }
    }

    @Test(arguments: ["size=8m", "size=64m,nr_inodes=40"])
    func aFullDiskIsToldAndLeavesNothing(_ limits: String) throws {
        try self.withScratch { path in
            try self.shell(
                "cd \(path)/in; head -c 12000000 /dev/zero >zeros; for i in $(seq 60); do echo >$i; done; tar "
                    + "-czf ../layer *"
            )
            let system = LinuxSystemCalls()
            let disk = path + "/disk"
            try Files.makeDirectories(disk)
            try system.mount(Mount(source: "tmpfs", target: disk, type: "tmpfs", data: limits))
            defer { try? system.unmount(disk) }
            let store = try ImageStore(directory: disk)
            let blob = try store.content.store(try Files.read(path + "/layer"))
            let layer = try #require(LayerStore.chain([(blob: blob, diffID: blob)]).first)
            let error = #expect(throws: SyscallError.self) { try store.layers.unpack(layer) }
            #expect(error?.errno == ErrorNumber.noSpace)
            #expect(try Files.names(in: store.paths.ingest).isEmpty)
            #expect(try Files.names(in: store.paths.layers).isEmpty)
        }
    }

    @Test func manyLayersAreStacked() throws {
        try self.withScratch { path in
            let layers = (0..<256).map { "\(path)/layers/\($0)" }
            for (number, layer) in layers.enumerated() {
                try Files.makeDirectories(layer)
                for name in ["top", "\(number)"] { try Files.write(Array("\(number)".utf8), to: "\(layer)/\(name)") }
            }
            let system = LinuxSystemCalls()
            var host = HostMounts(system, bundle: path, users: nil)
            defer { for target in HostMounts.present(in: path) { try? system.unmount(target) } }
            let merged = try host.image(layers, subPath: "")
            #expect(try Files.names(in: merged).count == 257)
            #expect(Files.line(merged + "/top") == "255")
            #expect(try system.mountTable().entries.contains { $0.root.hasSuffix("/layers/0") }, "it is seen in use")
            #expect(throws: RuntimeError.self) { try host.stack(layers + [path]) }
        }
    }

    @Test(arguments: [(0, true), (513, false), (514, true), (700, true), (1024, true), (1100, true)])
    func aLayerMayLackItsPadding(length: Int, isWhole: Bool) throws {
        try self.withScratch { path in
            try self.shell(
                "cd \(path)/in; echo 1 >a; tar --format=ustar -cf ../layer a; truncate -s \(length) ../layer"
            )
            let content = try? self.extract(archive: path + "/layer", to: path + "/out")
            let digest = ImageDigest(of: try Files.read(path + "/layer"))
            #expect(content?.diffID == (isWhole ? digest : nil))
            if isWhole, length > 0 { #expect(Files.line(path + "/out/a") == "1") }
        }
    }

    @Test func aLinkToWhatOnlyLowerLayersHaveStaysALink() throws {
        try self.withScratch { path in
            try self.shell(
                """
                cd \(path)/in; ln -s usr/bin sbin; ln -s x/../loop loop; tar -cf ../layer sbin loop; rm sbin loop
                mkdir sbin loop; touch sbin/.wh..wh..opq sbin/new loop/f; tar -rf ../layer sbin/.wh..wh..opq sbin/new
                cp ../layer ../looping; tar -rf ../looping loop/f; mkdir ../other
                """
            )
            _ = try self.extract(archive: path + "/layer", to: path + "/out")
            #expect(Files.linkTarget(path + "/out/sbin") == "usr/bin")
            #expect(try Files.names(in: path + "/out/usr/bin") == ["new"])
            #expect(throws: SyscallError.self) {
                try self.extract(archive: path + "/looping", to: path + "/other")
            }
        }
    }
}
