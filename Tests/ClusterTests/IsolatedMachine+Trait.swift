import TestSupport
import Testing

extension Trait where Self == ConditionTrait {
    /// Marks a test that runs a script on an `IsolatedMachine`. It is skipped, with the reason, where none can be made.
    static var isolatedMachine: Self {
        .enabled(
            if: IsolatedMachine.hasKubectl,
            "\(IsolatedMachine.obstacle ?? "needs \(TestTools.kubectl): run make test-deps")"
        )
    }
}
