/// The result of an evaluation.
package struct CELOutcome: Sendable {
    /// The value, or why there is none.
    package var result: Result<CELValue, CELEvaluationError>
    /// The actual cost, in cel-go's units: about one per step, and a tenth per byte or element traversed.
    package var cost: UInt64
}
