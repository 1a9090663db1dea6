/// The fields that mutating and validating webhooks have in common.
package protocol AdmissionWebhook {
    var name: String { get }
    var clientConfig: AdmissionRegistrationV1.WebhookClientConfig { get }
    var rules: [AdmissionRegistrationV1.RuleWithOperations] { get }
    var failurePolicy: AdmissionRegistrationV1.FailurePolicy? { get }
    var matchPolicy: AdmissionRegistrationV1.MatchPolicy? { get }
    var namespaceSelector: MetaV1.LabelSelector? { get }
    var objectSelector: MetaV1.LabelSelector? { get }
    var sideEffects: AdmissionRegistrationV1.SideEffectClass? { get }
    var timeoutSeconds: Int32? { get }
    var admissionReviewVersions: [String] { get }
    var matchConditions: [AdmissionRegistrationV1.MatchCondition] { get }
    var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy? { get }
}

extension AdmissionRegistrationV1.MutatingWebhook: AdmissionWebhook {}

extension AdmissionRegistrationV1.ValidatingWebhook: AdmissionWebhook {
    /// Always nil, since a validating webhook is called only once.
    package var reinvocationPolicy: AdmissionRegistrationV1.ReinvocationPolicy? { nil }
}
