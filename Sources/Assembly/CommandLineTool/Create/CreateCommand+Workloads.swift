internal import ArgumentParser
internal import Documents
internal import KubernetesClient

extension CreateCommand {
    struct Deployment: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create a Deployment.", aliases: ["deploy"])

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The image of a container; may be repeated.") var image: [String]
        @Option(name: .shortAndLong, help: "Number of replicas.") var replicas: Int32 = 1
        @Option(help: "The port that the first container exposes.") var port: Int32?
        @Argument(parsing: .postTerminator, help: "The command to run, after --.") var command: [String] = []

        func generate(_ session: Session) throws -> JSONValue {
            var containers = self.image.splitAtCommas.map { image -> JSONValue in
                let name = (image.parts("/").last ?? "").prefix { $0 != ":" && $0 != "@" }
                let label = name.map { $0.isLetter || $0.isNumber ? $0.lowercased() : "-" }.joined()
                return ["name": .string(label), "image": .string(image), "command": JSONValue(strings: self.command)]
            }
            guard !containers.isEmpty else { throw CommandError("--image is required") }
            guard containers.count == 1 || self.command.isEmpty else {
                throw CommandError("cannot specify multiple --image options and command")
            }
            if self.port != nil { containers[0][at: "ports"] = [["containerPort": JSONValue(number: self.port)]] }
            let labels: JSONValue = ["app": .string(self.new.name)]
            let template: JSONValue = ["metadata": ["labels": labels], "spec": ["containers": .array(containers)]]
            return [
                "metadata": ["labels": labels],
                "spec": [
                    "replicas": JSONValue(number: self.replicas), "selector": ["matchLabels": labels],
                    "template": template,
                ],
            ]
        }
    }

    struct Job: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create a Job, or start that of a CronJob now.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The image to run.") var image: String?
        @Option(help: "cronjob/NAME, whose Job to start.") var from: String?
        @Argument(parsing: .postTerminator, help: "The command to run, after --.") var command: [String] = []

        func generate(_ session: Session) async throws -> JSONValue {
            guard (self.image == nil) != (self.from == nil) else {
                throw CommandError("either --image or --from must be specified")
            }
            guard let from = self.from else {
                return [
                    "spec": Self.spec(self.new.name, image: self.image ?? "", command: self.command, restart: "Never")
                ]
            }
            guard self.command.isEmpty else { throw CommandError("cannot specify --from and command") }
            var job = JSONValue.null
            try await ObjectSelection(arguments: [from]).forEach(session) { owner in
                guard owner.resource.kind == "CronJob" else { throw CommandError("--from \(from) is not a CronJob") }
                job = owner.json[at: "spec.jobTemplate"] ?? [:]
                job[at: "metadata.annotations", key: "cronjob.kubernetes.io/instantiate"] = "manual"
                job[at: "metadata.ownerReferences"] = [
                    [
                        "apiVersion": "batch/v1", "kind": "CronJob", "name": .string(owner.name),
                        "uid": .string(owner.uid), "controller": true,
                    ]
                ]
            }
            return job
        }

        static func spec(_ name: String, image: String, command: [String], restart: String) -> JSONValue {
            let container: JSONValue = [
                "name": .string(name), "image": .string(image), "command": JSONValue(strings: command),
            ]
            return ["template": ["spec": ["containers": [container], "restartPolicy": .string(restart)]]]
        }
    }

    struct CronJob: GeneratorCommand {
        static let configuration = CommandConfiguration(
            commandName: "cronjob",
            abstract: "Create a CronJob.",
            aliases: ["cj"]
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The image to run.") var image: String
        @Option(help: "The schedule in cron's format.") var schedule: String
        @Option(help: "The pods' restart policy: OnFailure or Never.") var restart = "OnFailure"
        @Argument(parsing: .postTerminator, help: "The command to run, after --.") var command: [String] = []

        func generate(_ session: Session) -> JSONValue {
            let spec = Job.spec(self.new.name, image: self.image, command: self.command, restart: self.restart)
            return [
                "spec": [
                    "schedule": .string(self.schedule),
                    "jobTemplate": ["metadata": ["name": .string(self.new.name)], "spec": spec],
                ]
            ]
        }
    }
}
