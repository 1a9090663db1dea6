import Testing

@testable import Ingress

struct LuaScriptTests {
    /// A script that spelled it differently would pass on a client's own choice of a backend.
    @Test func theScriptsKnowTheBackendHeader() {
        for script in [LuaScript.mirror, LuaScript.request] {
            #expect(script.text.contains("[\"\(LuaScript.backendHeader)\"] = true"), "\(script.file)")
            #expect(script.text.contains("\"\(LuaScript.backendHeader): \""), "\(script.file)")
        }
    }
}
