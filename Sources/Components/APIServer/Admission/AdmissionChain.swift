/// The admission steps in the order in which they see a write.
struct AdmissionChain: Sendable {
    var steps: [any AdmissionStep]
    /// System steps that complete an object after all other mutation is done.
    var system: [any AdmissionStep] = []

    /// Runs both phases that may change the object: `mutate` and `complete`.
    func admit(_ attributes: inout AdmissionAttributes) async throws {
        try await self.mutate(&attributes)
        try await self.complete(&attributes)
    }

    /// Runs mutating admission. If a policy or webhook changed the object, the steps run once more, so that its
    /// changes are subject to the same rules and those that ask for reinvocation are called again.
    func mutate(_ attributes: inout AdmissionAttributes) async throws {
        for step in self.steps where step.sees(attributes) { try await step.admit(&attributes) }
        if attributes.reinvocation.begin() {
            for step in self.steps where step.sees(attributes) { try await step.admit(&attributes) }
        }
    }

    /// Fills in the server's own fields. A new object has its name and UID by now.
    func complete(_ attributes: inout AdmissionAttributes) async throws {
        for step in self.system where step.sees(attributes) { try await step.admit(&attributes) }
    }

    /// Runs validating admission, on an object that has passed the validation of its kind.
    func validate(_ attributes: inout AdmissionAttributes) async throws {
        for step in self.steps where step.sees(attributes) { try await step.validate(&attributes) }
        for step in self.system where step.sees(attributes) { try await step.validate(&attributes) }
    }

    func undo(_ attributes: AdmissionAttributes) async {
        for step in (self.steps + self.system).reversed() { await step.undo(attributes) }
    }

    func settle(_ attributes: AdmissionAttributes) async {
        for step in self.steps { await step.settle(attributes) }
        for step in self.system { await step.settle(attributes) }
    }
}

extension AdmissionStep {
    fileprivate func sees(_ attributes: AdmissionAttributes) -> Bool {
        !attributes.isOnPart || self.seesParts
    }
}
