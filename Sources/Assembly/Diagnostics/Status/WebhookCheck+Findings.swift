internal import Core
internal import KubernetesAPI
internal import Reporting

extension [WebhookCheck] {
    /// The findings about the webhooks that cannot be called. Those with the same problem share one.
    var findings: [Finding] {
        self.compactMap(\.failure).distinct.flatMap { failure in
            let failing = self.filter { $0.failure == failure }
            let ofFiles = failing.filter(\.isFromFile)
            let ofAPI = failing.filter { $0.configuration != nil && !$0.isFromFile }
            let conversion = failing.filter { $0.configuration == nil }
            return [ofFiles.admissionFinding, ofAPI.admissionFinding, conversion.conversionFinding].compactMap(\.self)
        }
    }

    private var admissionFinding: Finding? {
        guard let first else { return nil }
        let configurations = self.compactMap(\.configuration).distinct.joined(separator: " ")
        let removal =
            first.isFromFile
            ? "remove \(configurations) from its staticManifestsDir on every control plane"
            : "run `kubectl delete \(configurations)`"
        let names = self.map(\.name).distinct
        return Finding(
            .webhookDown,
            "the API refuses the writes that need the webhook\(names.count == 1 ? "" : "s") \(names.abridged)",
            cause: first.failure,
            remedy: "bring its server back; if its add-on is gone for good, \(removal)"
        )
    }

    private var conversionFinding: Finding? {
        guard let first else { return nil }
        return Finding(
            .webhookDown,
            "the API cannot convert between the versions of \(self.map(\.name).abridged)",
            cause: first.failure,
            remedy: "bring the server of the conversion webhook back; even the CRD's deletion may wait for it"
        )
    }
}
