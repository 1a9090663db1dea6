internal import APIRules
internal import KubernetesAPI
internal import Wire

/// The compiled CEL selectors of a DeviceClass or of a request.
struct DeviceSelection {
    private static let missingKeyHint =
        ". consider using CEL optional chaining (.? followed by orValue()) "
        + "or guarding the check with has() for optional fields"

    private let selectors:
        [(expression: String, program: Result<DeviceSelectorProgram, DeviceSelectorProgram.SelectorError>)]
    private let owner: String

    /// - Parameter owner: the kind and name of the object, for messages.
    init(_ selectors: [ResourceV1.DeviceSelector], of owner: String) {
        self.owner = owner
        self.selectors = selectors.map { selector in
            let text = selector.cel?.expression ?? ""
            return (text, Result { () throws(DeviceSelectorProgram.SelectorError) in try DeviceSelectorProgram(text) })
        }
    }

    func selects(_ device: PublishedDevice, steps: inout Int) throws(AllocationFailure) -> Bool {
        for (place, selector) in self.selectors.enumerated() {
            guard steps > 0 else { throw .timeout }
            switch selector.program.flatMap({ device.meets($0, expression: selector.expression, steps: &steps) }) {
            case .success(true): continue
            case .success(false): return false
            case .failure(let error):
                let origin = "\(self.owner): selector #\(place)"
                if case .failure = selector.program { throw .error("\(origin): CEL compile error: \(error.text)") }
                let hint = error.text.contains("no such key:") ? Self.missingKeyHint : ""
                throw .error("\(origin) on device \(device.id): CEL runtime error: \(error.text)\(hint)")
            }
        }
        return true
    }
}
