internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl certificate approve | deny NAME`.
struct CertificateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate",
        abstract: "Approve or deny certificate signing requests.",
        subcommands: [Approve.self, Deny.self]
    )

    struct Approve: ChangingCommand {
        static let configuration = CommandConfiguration(
            abstract: "Approve requests, so that their signer issues the certificates."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @Argument(help: "NAME ...") var names: [String]

        func run(_ session: Session) async throws {
            try await self.decide(self.names, type: "Approved", verb: "Approve", session)
        }
    }

    struct Deny: ChangingCommand {
        static let configuration = CommandConfiguration(abstract: "Deny requests.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @Argument(help: "NAME ...") var names: [String]

        func run(_ session: Session) async throws {
            try await self.decide(self.names, type: "Denied", verb: "Deny", session)
        }
    }
}

extension ChangingCommand {
    fileprivate func decide(_ names: [String], type: String, verb: String, _ session: Session) async throws {
        var writer = try self.writer(session, manager: "kubectl")
        let condition = CertificatesV1.CertificateSigningRequestCondition {
            $0.type = CertificatesV1.RequestConditionType(rawValue: type)
            $0.status = .true
            $0.reason = "Kubectl" + verb
            $0.message = "This CSR was \(type.lowercased()) by \(ClientProgram.name) certificate \(verb.lowercased())."
        }
        try await ObjectSelection(arguments: names.map { $0.contains("/") ? $0 : "certificatesigningrequests/" + $0 })
            .forEach(session) { found in
                var request = found
                let opposite = type == "Approved" ? "Denied" : "Approved"
                guard found.condition(opposite) == nil else {
                    throw CommandError("certificate signing request \"\(found.name)\" is already \(opposite)")
                }
                if found.condition(type) == nil {
                    request.json.edit(as: CertificatesV1.CertificateSigningRequest.self) {
                        $0.status.conditions.append(condition)
                    }
                    request = try await writer.send(.update, request, subresource: "approval")
                }
                try writer.report(request, type.lowercased())
            }
    }
}
