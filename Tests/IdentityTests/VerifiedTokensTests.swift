import Core
import Testing

@testable import Identity

struct VerifiedTokensTests {
    private struct Refused: Error {}

    private let tokens = VerifiedTokens()

    /// True if the token's signature had to be verified.
    private func isVerified(_ token: String) async -> Bool {
        var isVerified = false
        _ = await self.tokens.payload(of: token) {
            isVerified = true
            return ServiceAccountPayload(ServiceAccountKeyTests().claims)
        }
        return isVerified
    }

    @Test func onlyTheSameBytesOfAnAcceptedTokenAreSpared() async {
        _ = try? await self.tokens.payload(of: "K") { throw Refused() }
        #expect(await self.isVerified("K"))
        #expect(await !self.isVerified("K"))
        // As a `String`, the Kelvin sign equals that letter.
        #expect(await self.isVerified("\u{212A}"))
    }

    @Test func tokensThatAreNotInUseMakeRoom() async {
        let padding = String(repeating: "x", count: VerifiedTokens.generationBytesMax / 4)
        _ = await self.isVerified("in use")
        for number in 0..<10 {
            _ = await self.isVerified(padding + "\(number)")
            #expect(await !self.isVerified("in use"))
        }
        #expect(await self.isVerified(padding + "0"))
    }
}
