import Core
import Documents
import Linux
import Testing

@testable import Runtime

/// The pod network that needs no plugin.
struct BuiltInBridgeTests {
    @Test func onlyTheTemplateItselfIsTakenOver() {
        func isTakenOver(masquerades: Bool = false, chained: [JSONValue] = []) -> Bool {
            let chain = NetworkTemplate.chain(
                bridge: "b",
                podCIDRs: ["10.1.0.0/24", "fd00::/64"],
                dataDirectory: "/d",
                masquerades: masquerades,
                mtu: 1450
            )
            return BuiltInBridge(NetworkList(name: "n", version: "1.0.0", plugins: chain + chained)) != nil
        }
        #expect(isTakenOver())
        #expect(!isTakenOver(masquerades: true))
        #expect(!isTakenOver(chained: [["type": "istio-cni"]]))
    }

    @Test func addressesGoRoundUntilNoneIsLeft() throws {
        let store = HostLocalStore(directory: "\(CurrentProcess.temporaryDirectory)/martlet-\(RandomID.make())")
        defer { try? Files.removeTree(store.directory) }
        let ranges = ["10.1.0.0/29", "fd00::/64"].compactMap { CIDR($0) }
        func reserve(_ id: String) throws -> [String] { try store.reserve(in: ranges, for: id).map(\.description) }
        #expect(try reserve("a") == ["10.1.0.2/29", "fd00::2/64"])
        try store.release("a", expected: [])
        #expect(try reserve("b") == ["10.1.0.3/29", "fd00::3/64"])
        for id in ["c", "d", "e"] { _ = try reserve(id) }
        #expect(try reserve("f") == ["10.1.0.2/29", "fd00::7/64"])
        // A repeated release does not take the address from its next owner.
        try store.release("a", expected: ["10.1.0.2"])
        let error = #expect(throws: RuntimeError.self) { try reserve("g") }
        #expect(error?.message.hasSuffix("no IP addresses available in range set: 10.1.0.1-10.1.0.6") == true)
    }
}
