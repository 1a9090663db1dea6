import ControllerRuntime

struct Website: CustomResource {
    static let group = "example.com"
    static let printerColumns = [PrinterColumn("Ready", path: "status.readyReplicas")]
    static let fieldRules = [FieldRule("spec.replicas", default: 1) { $0.minimum = 0 }]

    struct Spec: Codable {
        var text: String
        var replicas: Int32?
    }
    struct Status: Codable {
        var readyReplicas: Int32
        var conditions: [MetaV1.Condition]
    }
    var metadata: MetaV1.ObjectMeta
    var spec: Spec
    var status: Status?
}

struct WebsiteController: Controller {
    static let name = "website-controller"
    let watches: [Watch<ObjectKey>] = [
        .objects(Website.self),
        .owned(AppsV1.Deployment.self, by: Website.self),
        .owned(CoreV1.Service.self, by: Website.self),
    ]

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var site = world.get(Website.self, key), !site.metadata.isDeleting else { return Reconciliation() }
        let labels = ["example.com/website": key.name]
        let metadata = MetaV1.ObjectMeta(name: "website-\(key.name)", labels: labels, ownedBy: site)

        var server = CoreV1.Container(name: "server", image: "martlet.local/hello:1", workingDir: "/www")
        server.command = ["sh", "-c", #"echo "$0" > index.html; trap exit TERM; httpd -f & wait"#]
        server.args = [site.spec.text.replacing("$", with: "$$")]  // Kubernetes expands $(NAME) in arguments.
        var deployment = AppsV1.Deployment(metadata: metadata)
        deployment.spec = .init(replicas: site.spec.replicas, selector: .init(matchLabels: labels))
        deployment.spec.template = .init(metadata: .init(labels: labels), spec: .init(containers: [server]))
        let service = CoreV1.Service(metadata: metadata, spec: .init(ports: [.init(port: 80)], selector: labels))

        let ready = world.get(AppsV1.Deployment.self, ObjectKey(metadata))?.status.readyReplicas ?? 0
        var conditions = site.status?.conditions ?? []
        conditions.set("Available", to: ready > 0, reason: ready > 0 ? "Serving" : "NoReadyPod", now: now)
        site.status = Website.Status(readyReplicas: ready, conditions: conditions)
        let warning = EventNote(object: site, type: .warning, reason: "ApplyFailed", message: "", suffix: .error)
        let dependents: [Write] = [.apply(service, onFailure: warning), .apply(deployment, onFailure: warning)]
        return Reconciliation([.updateStatus(site)] + dependents)
    }
}

@main enum Main {
    static let websites = Operator(name: "websites", defining: [Website.self], controllers: [WebsiteController()])

    static func main() async { await self.websites.main() }
}
