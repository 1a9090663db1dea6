package struct BalancerAgent: Sendable {}
