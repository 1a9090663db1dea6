import Archives
import Foundation
import Linux
import TestSupport
import Testing

@testable import Backup
@testable import Reporting

/// Volumes on their way into a backup and out of it.
struct VolumeBackupTests {
    /// Fills the volume `a` with every kind of file and metadata.
    private static let everything = #"""
        volume a; cd data/volumes/a/data
        python3 - << 'END'
        import os, socket, stat, struct
        def write(name, content=b'content'):
            with open(name, 'wb') as file: file.write(content)
        os.mkdir('private')
        names = [b'private/plain', b'not \xff\xfe UTF-8', 'e\u0301 \u00e9 \u212a\n'.encode(), b'n' * 255]
        for name in names: write(name, name)
        write('empty', b'')
        write('large', os.urandom(5 << 20))
        deep = '/'.join(['d' * 200] * 18)
        os.makedirs(deep)
        write(deep + '/file')
        os.link(deep + '/file', 'hard')
        os.link(b'not \xff\xfe UTF-8', b'private/hard \xff')
        os.symlink('/etc/passwd', 'absolute')
        os.symlink(b'../\xff' + b'x' * 300, 'dangling')
        os.mkfifo('pipe')
        os.mknod('device', stat.S_IFCHR | 0o640, os.makedev(511, 70000))
        socket.socket(socket.AF_UNIX).bind('socket')
        long = [(b's' * 200, [9 << 30]), (b's' * 201, [0]), (deep.encode() + b'/sparse', [1 << 20])]
        for name, places in [(b'hole', []), (b'sparse \xff', [0, 1 << 20]), *long]:
            with open(name, 'wb') as file:
                for place in places: os.pwrite(file.fileno(), b'island', place)
                file.truncate(10 << 30)
        os.link('s' * 201, 'to sparse')
        for name in ['.', 'private', 'large', 'absolute', 'pipe']:
            os.chown(name, 3000000000, 999, follow_symlinks=False)
            os.setxattr(name, 'trusted.a b=%41', b'\0\n\xff', follow_symlinks=False)
        os.chmod('large', 0o4751)
        os.setxattr('large', 'security.capability', struct.pack('<5I', 0x2000001, 1 << 13, 0, 0, 0))
        entries = [(1, 7, -1), (2, 5, 1234), (4, 0, -1), (16, 5, -1), (32, 0, -1)]
        acl = struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *entry) for entry in entries)
        for kind in ['access', 'default']: os.setxattr('private', 'system.posix_acl_' + kind, acl)
        for name in ['.', 'private', 'empty', 'dangling']:
            os.utime(name, ns=(0, 1234567890123456789), follow_symlinks=False)
        END
        """#

    /// Prints all that is to be kept of the files below the current directory.
    private static let listing = #"""
        python3 - << 'END'
        import hashlib, os, stat
        def show(path):
            status = os.lstat(path)
            if stat.S_ISSOCK(status.st_mode): return
            names = sorted(os.listxattr(path, follow_symlinks=False))
            facts = [path[-60:], len(path), oct(status.st_mode), status.st_uid, status.st_gid]
            facts += [status.st_mtime_ns, status.st_rdev]
            facts += [(name, os.getxattr(path, name, follow_symlinks=False)) for name in names]
            if stat.S_ISLNK(status.st_mode): facts.append(os.readlink(path))
            if stat.S_ISREG(status.st_mode):
                file = os.open(path, os.O_RDONLY)
                content = os.pread(file, 6 << 20, 0) + os.pread(file, 100, 9 << 30)
                facts += [status.st_size, status.st_nlink, status.st_blocks >> 11, hashlib.md5(content).hexdigest()]
            print(facts)
            if stat.S_ISDIR(status.st_mode):
                for name in sorted(os.listdir(path)): show(path + b'/' + name)
        show(b'.')
        END
        """#

    private let fixture: BackupFixture

    init() throws { self.fixture = try BackupFixture() }

    private func expectSameFiles() async throws {
        let before = try await self.fixture.shell("cd data/volumes/a/data\n" + Self.listing).split(separator: "\n")
        let after = try await self.fixture.shell("cd restored/.restored/a/data\n" + Self.listing).split(separator: "\n")
        #expect(before.count > 30)
        #expect(before.filter { !after.contains($0) } == [])
        #expect(after.filter { !before.contains($0) } == [])
    }

    @Test(.isolatedRoot) func allKindsOfFilesComeBack() async throws {
        try await self.fixture.shell(Self.everything)
        #expect(try await self.fixture.backUp() == [])
        #expect(try FileStatus("\(self.fixture.root)/backup.tar").size < 6 << 20)
        try await self.fixture.restore()
        try await self.expectSameFiles()
    }

    @Test(.isolatedRoot) func theBackupsThatGNUTarHasMadeStayReadable() async throws {
        try await self.fixture.shell(Self.everything)
        let flags = "--format=posix --sparse --numeric-owner --xattrs '--xattrs-include=*' --warning=none"
        try await self.fixture.shell("tar -cf volumes.tar \(flags) -C data/volumes a")
        try await self.fixture.wrap(items: "a")
        try await self.fixture.restore()
        try await self.expectSameFiles()
    }

    @Test func aPodCannotLeadABackupOutOfItsVolume() async throws {
        try await self.fixture.shell(
            """
            mkdir -p volume/a volume/later outside; head -c 100000 /dev/zero > volume/a/first
            echo own > volume/a/second; echo own > volume/a/third; echo own > volume/later/second
            echo host-secret > outside/second
            """
        )
        let root = self.fixture.root
        var stream: [UInt8] = []
        let packer = try TreePacker { bytes in
            // This happens while the first file is read, after its neighbours have been listed.
            if bytes.count > 10_000, !Files.exists("\(root)/volume/moved") {
                try Files.rename("\(root)/volume/a", to: "\(root)/volume/moved")
                try Files.removeTree("\(root)/volume/later")
                for name in ["a", "later"] { try Files.replaceLink("\(root)/volume/\(name)", with: "\(root)/outside") }
                try Files.replaceLink("\(root)/volume/moved/third", with: "\(root)/outside/second")
                try Files.write([], to: "\(root)/volume/moved/first")
            }
            stream += bytes
        }
        #expect(try packer.add("\(root)/volume", as: "v") == [.changes])
        try packer.finish()
        #expect(stream.firstRange(of: Array("host-secret".utf8)) == nil)
        try Files.write(stream, to: "\(root)/volumes.tar")
        let kinds = try await self.fixture.shell(
            "tar -tvf volumes.tar 2> /dev/null | awk '{ print substr($1, 1, 1), $6 }'"
        )
        #expect(kinds == "d v/\nd v/a/\n- v/a/first\n- v/a/second\nl v/a/third\nl v/later\n")
    }

    @Test func aLeaseDoesNotHoldUpTheBackup() async throws {
        try await self.fixture.shell("volume a; cd data/volumes/a/data; touch first second free; ln first link")
        let files = try ["first", "second"].map {
            try Descriptor(path: "\(self.fixture.root)/data/volumes/a/data/\($0)", .readOnly)
        }
        let setSignal: Int32 = 10
        let setLease: Int32 = 1024
        for file in files {
            // The holder is told of a breaking lease by a signal, and this one is ignored by default.
            try #require(fcntl(file.number, setSignal, SIGURG) == 0 && fcntl(file.number, setLease, F_WRLCK) == 0)
        }
        let warnings = try await self.fixture.backUp()
        withExtendedLifetime(files) {}
        #expect(warnings == ["the volume a has files on which a process has kept a lease, which were left out"])
        try await self.fixture.restore()
        #expect(try Files.names(in: "\(self.fixture.root)/restored/.restored/a/data") == ["free"])
    }

    /// Each entry is a path, a type of Python's tarfile, and a link's target.
    @Test(arguments: [
        ("[('a/data/../../../../outside/file', REGTYPE, '')]", true),
        ("[('a/data/link', SYMTYPE, outside), ('a/data/link/file', REGTYPE, '')]", true),
        ("[('a/data/link', LNKTYPE, outside + '/file')]", true),
        ("[('a/data/link', SYMTYPE, outside), ('a/data/hard', LNKTYPE, 'a/data/link/file')]", true),
        ("[('a/data', SYMTYPE, outside), ('a/data/file', REGTYPE, '')]", true),
        ("[('a/record', SYMTYPE, outside + '/file')]", true),
        ("[('a/data/link', SYMTYPE, outside + '/file'), ('a/data/link', REGTYPE, '')]", false),
        ("[('a/data/link', SYMTYPE, outside), ('a/data/link', DIRTYPE, '')]", false),
        ("[('a/record.new', SYMTYPE, outside + '/file')]", false),
        ("[(outside + '/file', REGTYPE, ''), ('../../outside/file', REGTYPE, '')]", false),
    ])
    func aHostileArchiveChangesNothingOutside(entries: String, isRefused: Bool) async throws {
        let state = "stat -c '%n %a %s %h %y' outside outside/*"
        let before = try await self.fixture.shell(
            """
            volume a; mkdir outside; cp data/volumes/a/record outside/file; tar -cf volumes.tar -C data/volumes a
            python3 - << 'END'
            import os
            from tarfile import DIRTYPE, LNKTYPE, REGTYPE, SYMTYPE, TarInfo, open
            outside = os.path.abspath('outside')
            with open('volumes.tar', 'a') as archive:
                for path, kind, target in \(entries):
                    entry = TarInfo(path)
                    entry.type, entry.linkname, entry.mode = kind, target, 0o777
                    entry.uid, entry.gid = os.getuid(), os.getgid()
                    archive.addfile(entry)
            END
            \(state)
            """
        )
        try await self.fixture.wrap(items: "a")
        if isRefused {
            await #expect(throws: (any Error).self) { try await self.fixture.restore() }
        } else {
            try await self.fixture.restore()
        }
        #expect(try await self.fixture.shell(state) == before)
        #expect(Files.exists("\(self.fixture.root)/restored/.restored/a") == !isRefused)
    }

    @Test func aRestoreDeletesNoData() async throws {
        try await self.fixture.shell("for v in a .snapshots/s; do volume $v; echo saved > data/volumes/$v/data/f; done")
        try await self.fixture.backUp()
        try await self.fixture.shell("mkdir restored; cp -a data/volumes/a restored; echo newer > restored/a/data/f")
        try await self.fixture.restore()
        #expect(try await self.fixture.shell("cat restored/{a,.snapshots/s}/data/f") == "newer\nsaved\n")
        for _ in 1...2 { try await self.fixture.restore(replaces: true) }
        #expect(
            try await self.fixture.shell("cat restored/{.restored,.replaced-*}/a/data/f") == "saved\nnewer\nsaved\n"
        )
    }

    @Test func aVolumeThatCannotBeWrittenHoldsUpNoOther() async throws {
        try await self.fixture.shell(
            """
            for v in a b c; do volume $v; echo saved > data/volumes/$v/data/f; done
            tar -cf volumes.tar -C data/volumes --transform "s|^b/data/f|b/data/$(printf %0300d 0)|" a b c
            """
        )
        try await self.fixture.wrap(items: "a b c")
        let error = await #expect(throws: BootstrapError.self) { try await self.fixture.restore() }
        #expect(error?.message.contains("but not these volumes: b of w: ") == true)
        #expect(
            try await self.fixture.shell("cd restored/.restored; grep -r . */data")
                == "a/data/f:saved\nc/data/f:saved\n"
        )
        #expect(try Files.names(in: "\(self.fixture.root)/restored/.restored") == ["a", "c"])
    }

    /// With enough names, a file would otherwise get more of them than a file system allows.
    @Test func namesThatMoveDuringABackupAreNotCountedTwice() async throws {
        try await self.fixture.shell(
            "mkdir -p volume/{a,z}; cd volume; touch a/1; ln a/1 a/2; ln a/1 a/3; head -c 100000 /dev/zero > m"
        )
        let root = self.fixture.root
        var stream: [UInt8] = []
        let packer = try TreePacker { bytes in
            if bytes.count > 10_000, Files.exists("\(root)/volume/a") {
                try Files.rename("\(root)/volume/a", to: "\(root)/volume/z/a")
            }
            stream += bytes
        }
        #expect(try packer.add("\(root)/volume", as: "v") == [.changes])
        try packer.finish()
        try Files.write(stream, to: "\(root)/volumes.tar")
        #expect(try await self.fixture.shell("tar -xf volumes.tar 2> /dev/null; stat -c %h v/a/1 v/z/a/1") == "3\n3\n")
    }

    @Test func aWorkersBackupHasNothingButItsVolumes() async throws {
        try await self.fixture.shell("volume a; mkdir data/pki; echo secret > data/pki/ca.key")
        try await self.fixture.backUp(flags: ["--backup-dir": "/b", "--backup-command": "upload secret"])
        let content = try await self.fixture.shell("tar -tf backup.tar; tar -xOf backup.tar node-flags")
        #expect(content == "node-flags\nvolumes/100000000\nvolume-names\nSHA256SUMS\n--node-name=w\n--role=worker\n")
        #expect(try await self.fixture.verify().hasSuffix("is sound, and holds 1 volume of the node w"))
    }

    /// BusyBox's tar wrote nothing, and earlier versions took that for success.
    @Test(arguments: [
        (": > volumes.tar", "it lacks the data of a, b"),
        ("tar -cf volumes.tar -C data/volumes a b/record", "it lacks the data of b"),
        ("tar -cf volumes.tar -C data/volumes a b; truncate -s 9000 volumes.tar", "its volumes cannot be read"),
    ])
    func volumesThatAreOnlyListedAreMissed(script: String, defect: String) async throws {
        try await self.fixture.shell("volume a; volume b; head -c 20000 /dev/zero > data/volumes/a/data/f; \(script)")
        try await self.fixture.wrap(items: "a b")
        let error = await #expect(throws: BootstrapError.self) { try await self.fixture.verify() }
        #expect(error?.message.contains("is incomplete: \(defect)") == true)
    }

    @Test(arguments: [false, true]) func aChangedOrTruncatedBackupIsFound(isEncrypted: Bool) async throws {
        try await self.fixture.shell("volume a; seq 50000 > data/volumes/a/data/f; printf %040d 7 > key")
        let path = "\(self.fixture.root)/backup.tar"
        let keyFile = isEncrypted ? "\(self.fixture.root)/key" : nil
        try await self.fixture.backUp(key: keyFile.map(BackupKey.init))
        _ = try await self.fixture.verify(keyFile: keyFile)
        let whole = try Files.read(path)
        var changed = whole
        changed[100_000] ^= 1
        for bytes in [changed, Array(whole.prefix(100_000))] {
            try Files.write(bytes, to: path)
            let error = await #expect(throws: BootstrapError.self) { try await self.fixture.verify(keyFile: keyFile) }
            #expect(error?.message.contains("is damaged, or no backup") == true)
        }
    }

    @Test func aBackupThatCannotBeRestoredReplacesNoOther() async throws {
        try await self.fixture.shell("volume a")
        try await self.fixture.backUp()
        try await self.fixture.shell("rmdir data/volumes/a/data; touch data/volumes/a/data")
        await #expect(throws: BootstrapError.self) { try await self.fixture.backUp() }
        #expect(try await self.fixture.verify().hasSuffix("1 volume of the node w"))
        #expect(try Files.names(in: self.fixture.root) == ["backup.tar", "data"])
    }
}
