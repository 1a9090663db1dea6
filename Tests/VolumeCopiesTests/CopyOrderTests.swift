import Foundation
import Testing
import VolumeCopies

/// Orders go to nodes of other releases, so their form is fixed.
struct CopyOrderTests {
    @Test func aRecoveryIsSentUnderItsOldKey() throws {
        let json = try JSONEncoder().encode(CopyOrder.Action.recover(generation: 9))
        #expect(String(decoding: json, as: UTF8.self) == #"{"revive":{"generation":9}}"#)
    }
}
