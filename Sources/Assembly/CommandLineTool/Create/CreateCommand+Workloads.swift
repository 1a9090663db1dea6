internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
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

        func generate(_ session: Session) throws -> AppsV1.Deployment {
            var containers = self.image.splitAtCommas.map { image -> CoreV1.Container in
                let name = (image.parts("/").last ?? "").prefix { $0 != ":" && $0 != "@" }
                let label = name.map { $0.isLetter || $0.isNumber ? $0.lowercased() : "-" }.joined()
                return CoreV1.Container(name: label, image: image, command: self.command)
            }
            guard !containers.isEmpty else { throw CommandError("--image is required") }
            guard containers.count == 1 || self.command.isEmpty else {
                throw CommandError("cannot specify multiple --image options and command")
            }
            if let port { containers[0].ports = [.init(containerPort: port)] }
            let metadata = MetaV1.ObjectMeta(labels: ["app": self.new.name])
            return AppsV1.Deployment {
                $0.metadata = metadata
                $0.spec.replicas = self.replicas
                $0.spec.selector = .init(matchLabels: metadata.labels)
                $0.spec.template = .init(metadata: metadata, spec: .init(containers: containers))
            }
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

        func generate(_ session: Session) async throws -> BatchV1.Job {
            guard (self.image == nil) != (self.from == nil) else {
                throw CommandError("either --image or --from must be specified")
            }
            guard let from = self.from else {
                let spec = Self.spec(self.new.name, image: self.image ?? "", command: self.command, restart: "Never")
                return BatchV1.Job(spec: spec)
            }
            guard self.command.isEmpty else { throw CommandError("cannot specify --from and command") }
            var job = BatchV1.Job()
            try await ObjectSelection(arguments: [from]).forEach(session) { owner in
                guard owner.resource.kind == "CronJob" else { throw CommandError("--from \(from) is not a CronJob") }
                let template = BatchV1.CronJob(viewing: owner.json).spec.jobTemplate
                job = BatchV1.Job(metadata: template.metadata, spec: template.spec)
                job.metadata.annotations["cronjob.kubernetes.io/instantiate"] = "manual"
                job.metadata.ownerReferences = [
                    .init(apiVersion: "batch/v1", kind: "CronJob", name: owner.name, uid: owner.uid, controller: true)
                ]
            }
            return job
        }

        static func spec(_ name: String, image: String, command: [String], restart: String) -> BatchV1.JobSpec {
            BatchV1.JobSpec {
                $0.template.spec.containers = [.init(name: name, image: image, command: command)]
                $0.template.spec.restartPolicy = CoreV1.RestartPolicy(rawValue: restart)
            }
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

        func generate(_ session: Session) -> BatchV1.CronJob {
            let spec = Job.spec(self.new.name, image: self.image, command: self.command, restart: self.restart)
            let template = BatchV1.JobTemplateSpec(metadata: .init(name: self.new.name), spec: spec)
            return BatchV1.CronJob(spec: .init(schedule: self.schedule, jobTemplate: template))
        }
    }
}
