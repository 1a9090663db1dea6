import Foundation
import TestPaths
import Testing

/// The self-test by which a wrongly compiled `martlet` refuses to start.
struct CompilerCheckTests {
    private static let script = """
        work=$(mktemp -d); trap 'rm -r "$work"' EXIT
        echo 'do { try await CompilerCheck.run(); print("starts") } catch { print(error) }' > "$work/main.swift"
        swiftc -Osize -wmo -swift-version 6 -enable-upcoming-feature NonisolatedNonsendingByDefault "$@" \
            Sources/Assembly/Supervision/Processes/CompilerCheck.swift "$work/main.swift" -o "$work/check" \
                && "$work/check"
        """

    private static var hasBuggyCompiler: Bool {
        (try? SourceTree.run("swiftc", ["--version"]))?.output.contains(/6\.3\.1 .*\nTarget: x86_64/) == true
    }

    @Test(.enabled(if: Self.hasBuggyCompiler, "needs Swift 6.3.1 on x86-64, which is known to drop stores"))
    func aBuildWithoutTheWorkaroundIsRefused() throws {
        let output = try SourceTree.run("sh", ["-c", Self.script]).output
        #expect(output.hasPrefix("this program was compiled wrongly"))
    }

    @Test func aBuildWithTheManifestsFlagsStarts() throws {
        let manifest = try String(contentsOf: Repository.root.appending(path: "Package.swift"), encoding: .utf8)
        let option = try #require(manifest.firstMatch(of: /"-Xllvm", "(.*?)"/)).1
        #expect(try SourceTree.run("sh", ["-c", Self.script, "sh", "-Xllvm", String(option)]).output == "starts\n")
    }
}
