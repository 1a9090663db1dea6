import Testing

@testable import Runtime

struct StreamUpgradeTests {
    /// Clients of port-forwarding that name no subprotocol are as welcome as those that do; old ones are not.
    @Test(
        arguments: [
            ([], 4, ""), (["v4.channel.k8s.io"], 4, "v4.channel.k8s.io"),
            (["channel.k8s.io", "v4.base64.channel.k8s.io"], 4, "v4.base64.channel.k8s.io"),
            (["channel.k8s.io"], 4, nil), (["channel.k8s.io"], 1, "channel.k8s.io"), (["chat"], 1, nil),
        ] as [([String], Int, String?)]
    )
    func channelsAreAgreedOn(offered: [String], version: Int, chosen: String?) {
        #expect(StreamUpgrade.channels(offered, of: version...4)?.name == chosen)
    }
}
