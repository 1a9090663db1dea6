import Linux
import RPCMessages
import Testing
import Wire

@testable import Runtime

@Suite struct AppArmorTests {
    private func name(isSupported: Bool = true, _ change: (inout CRI.LinuxContainerSecurityContext) -> Void) throws
        -> String?
    {
        try AppArmorProfile.make(CRI.LinuxContainerSecurityContext { change(&$0) }, isSupported: isSupported)
    }

    @Test func theDefaultHoldsUnlessAnotherIsAskedFor() throws {
        #expect(try self.name { _ in } == "martlet-default")
        #expect(try self.name { $0.apparmor = CRI.SecurityProfile { $0.profileType = .runtimeDefault } } != nil)
        #expect(try self.name { $0.apparmor = CRI.SecurityProfile { $0.profileType = .unconfined } } == nil)
        #expect(try self.name { $0.privileged = true } == nil)
        #expect(try self.name { $0.apparmorProfile = "localhost/mine" } == "mine")
        let mine = CRI.SecurityProfile {
            $0.profileType = .localhost
            $0.localhostRef = "mine"
        }
        #expect(try self.name { $0.apparmor = mine } == "mine")
        #expect(try self.name(isSupported: false) { _ in } == nil)
        #expect(throws: RuntimeError.self) { try self.name(isSupported: false) { $0.apparmor = mine } }
    }

    @Test(.enabled("needs apparmor_parser") { Files.exists("/sbin/apparmor_parser") })
    func theDefaultIsAProfile() throws {
        let child = Child(path: "/sbin/apparmor_parser", arguments: ["--skip-kernel-load", "--skip-cache"])
        #expect(try child.run(input: Array(AppArmorDefault.text.utf8), silenceMilliseconds: 30_000).status == 0)
    }
}
