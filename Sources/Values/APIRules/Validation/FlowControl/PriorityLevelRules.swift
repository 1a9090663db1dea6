internal import Glibc
internal import KubernetesAPI
internal import Wire

/// Validation of PriorityLevelConfigurations.
enum PriorityLevelRules {
    private static let queuesMax: Int32 = 10_000_000
    /// The number of bits of a flow's hash that shuffle sharding can use to pick its queues.
    private static let hashBits = 60

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(FlowControlV1.PriorityLevelConfiguration.self) { level in
            let path: FieldPath = "spec"
            let spec = level.spec
            var errors: [FieldError] = []
            if (level.metadata.name == "exempt") != (spec.type == .exempt) {
                let detail = "must be 'Exempt' if and only if `name` is 'exempt'"
                errors.append(.invalid(path.child("type"), spec.type, detail))
            }
            switch spec.type {
            case .exempt:
                if spec.limited != nil {
                    errors.append(.forbidden(path.child("limited"), "must be nil if the type is not Limited"))
                }
                if let exempt = spec.exempt { errors += Self.errors(exempt, path.child("exempt")) }
            case .limited:
                if spec.exempt != nil {
                    errors.append(.forbidden(path.child("exempt"), "must be nil if the type is Limited"))
                }
                errors +=
                    spec.limited.map { Self.errors($0, path.child("limited")) }
                    ?? Check.missing(path.child("limited"))
            case .unset: errors += Check.missing(path.child("type"))
            default: errors.append(.notSupported(path.child("type"), spec.type, [.exempt, .limited]))
            }
            return errors
        }
    }

    private static func errors(
        _ exempt: FlowControlV1.ExemptPriorityLevelConfiguration,
        _ path: FieldPath
    ) -> [FieldError] {
        Self.shareErrors(exempt.nominalConcurrencyShares, path) + Self.lendingErrors(exempt.lendablePercent, path)
    }

    private static func errors(
        _ limited: FlowControlV1.LimitedPriorityLevelConfiguration,
        _ path: FieldPath
    ) -> [FieldError] {
        var errors = Self.shareErrors(limited.nominalConcurrencyShares, path)
        errors += Self.errors(limited.limitResponse, path.child("limitResponse"))
        errors += Self.lendingErrors(limited.lendablePercent, path)
        if let percent = limited.borrowingLimitPercent, percent < 0 {
            let detail = "if specified, must be a non-negative integer"
            errors.append(.invalid(path.child("borrowingLimitPercent"), .integer(percent), detail))
        }
        return errors
    }

    private static func shareErrors(_ shares: Int32?, _ path: FieldPath) -> [FieldError] {
        guard let shares, shares < 0 else { return [] }
        return [.invalid(path.child("nominalConcurrencyShares"), .integer(shares), "must be a non-negative integer")]
    }

    private static func lendingErrors(_ percent: Int32?, _ path: FieldPath) -> [FieldError] {
        guard let percent, !(0...100).contains(percent) else { return [] }
        return [.invalid(path.child("lendablePercent"), .integer(percent), NameRules.rangeError(0...100))]
    }

    private static func errors(_ response: FlowControlV1.LimitResponse, _ path: FieldPath) -> [FieldError] {
        let place = path.child("queuing")
        switch response.type {
        case .reject:
            let detail = "must be nil if limited.limitResponse.type is not Limited"
            return response.queuing == nil ? [] : [.forbidden(place, detail)]
        case .queue:
            return response.queuing.map { Self.errors($0, place) } ?? Check.missing(place)
        case .unset: return Check.missing(path.child("type"))
        default: return [.notSupported(path.child("type"), response.type, [.queue, .reject])]
        }
    }

    private static func errors(_ queuing: FlowControlV1.QueuingConfiguration, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        func refuse(_ field: String, value: Int32, detail: String) {
            errors.append(.invalid(path.child(field), .integer(value), detail))
        }
        let queues = queuing.queues
        let hand = queuing.handSize
        if queuing.queueLengthLimit <= 0 {
            refuse("queueLengthLimit", value: queuing.queueLengthLimit, detail: "must be positive")
        }
        if queues <= 0 {
            refuse("queues", value: queues, detail: "must be positive")
        } else if queues > Self.queuesMax {
            refuse("queues", value: queues, detail: "must not be greater than \(Self.queuesMax)")
        }
        if hand <= 0 {
            refuse("handSize", value: hand, detail: "must be positive")
        } else if hand > queues {
            refuse("handSize", value: hand, detail: "should not be greater than queues (\(queues))")
        } else if (log2(Double(queues)) * Double(hand)).rounded(.up) > Double(Self.hashBits) {
            let needed = "required entropy bits of deckSize \(queues) and handSize \(hand)"
            refuse("handSize", value: hand, detail: "\(needed) should not be greater than \(Self.hashBits)")
        }
        return errors
    }
}
