import Testing

@testable import ClientSession
@testable import CommandLineTool

struct SlashPathTests {
    @Test(arguments: [
        ("", "."), ("/", "/"), ("a//b/", "a/b"), ("./a/./b", "a/b"), ("a/../b", "b"), ("../a/..", ".."),
        ("/../a", "/a"), ("a/..", "."), ("../../a", "../../a"),
    ])
    func pathsAreCleaned(path: String, clean: String) {
        #expect(SlashPath.clean(path) == clean)
    }

    @Test func pathsAreTakenApart() {
        #expect(SlashPath.directory("/a/b") == "/a")
        #expect(SlashPath.directory("/a") == "/")
        #expect(SlashPath.directory("a") == ".")
        #expect(SlashPath.directory("a/b/") == "a/b")
        #expect(SlashPath.base("/a/b/") == "b")
        #expect(SlashPath.base("/") == "/")
        #expect(SlashPath.base("") == ".")
        #expect(SlashPath.join("a", "../b") == "b")
        #expect(SlashPath.join("", "b") == "b")
        #expect(SlashPath.join("a", "") == "a")
    }

    @Test func pathsOutsideAreTold() {
        for path in ["..", "../a", "a/../../b"] { #expect(SlashPath.leadsOut(SlashPath.clean(path))) }
        for path in [".", "..a", "a/../b"] { #expect(!SlashPath.leadsOut(SlashPath.clean(path))) }
        #expect(SlashPath.withoutShortcuts("../../a") == "a")
        #expect(SlashPath.withoutShortcuts("..") == "")
    }

    @Test(arguments: [":a", "a/b/c:d"])
    func brokenSpecsAreRefused(text: String) {
        #expect(throws: CommandError.self) { try FileSpec(text) }
    }

    @Test func specsAreRead() throws {
        #expect(try FileSpec("dir/").path == "dir")
        let spec = try FileSpec("ns/pod:a\\b")
        #expect(spec.namespace == "ns" && spec.pod == "pod" && spec.path == "a/b" && spec.isRemote)
        #expect(try !FileSpec("a/b").isRemote)
    }
}
