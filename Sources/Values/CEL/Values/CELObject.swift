/// A value of a type that a library adds to CEL, such as an address, a quantity or an authorizer.
package protocol CELObject: Sendable {
    /// The name of the type, as declarations name it.
    var typeName: String { get }
    /// The result of `string(x)`; nil when there is no such overload.
    var text: String? { get }
    /// The size used for cost accounting.
    var size: Int { get }
    /// Calls a method. Throws `noSuchOverload` if the value has no such method.
    func call(_ method: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue
    /// A field's value; nil when there is none.
    func field(_ name: String) throws(CELEvaluationError) -> CELValue?
    /// True if the values are equal.
    func equals(_ other: any CELObject) -> Bool
    /// The cost of a method call.
    func cost(of method: String, _ arguments: [CELValue]) -> UInt64
}

extension CELObject {
    package var text: String? { nil }
    package var size: Int { 1 }
    package func call(_ method: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        throw .noSuchOverload
    }
    package func field(_ name: String) throws(CELEvaluationError) -> CELValue? { nil }
    package func equals(_ other: any CELObject) -> Bool { false }
    package func cost(of method: String, _ arguments: [CELValue]) -> UInt64 { 1 }
}
