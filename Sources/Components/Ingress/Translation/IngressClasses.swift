internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The cluster's IngressClasses, which decide whether an Ingress is ours, and where it is served.
struct IngressClasses {
    /// The age by which a class must precede the others to have been in service without them.
    private static let headStartSeconds: Int64 = 60

    /// Our classes, the oldest first.
    private let own: [NetworkingV1.IngressClass]
    /// The usual classes that nobody has installed, and that we serve meanwhile.
    private let substituted: [String]
    /// The classes that need an address of their own, as the built-in class records them; nil without that class.
    private let needingAddress: [String]?

    init(_ world: World) {
        let all = world.list(NetworkingV1.IngressClass.self)
        self.own = all.filter { $0.spec.controller == IngressNames.controller }.sorted {
            $0.metadata.precedes($1.metadata)
        }
        let builtIn = self.own.first { $0.metadata.name == IngressNames.builtInClass }
        let recorded = builtIn.map { $0.metadata.annotations[IngressNames.needsAddressAnnotation]?.parts(",") ?? [] }
        self.needingAddress = recorded
        // These controllers also take the annotation with their usual name when their class is called otherwise.
        self.substituted = IngressNames.usualClasses.compactMap { name, controller in
            let isInstalled = all.contains { $0.metadata.name == name || $0.spec.controller == controller }
            return isInstalled || recorded?.contains(name) == true ? nil : name
        }
    }

    /// Returns the sites with their Ingresses. The first is at the nodes' addresses.
    /// - Parameter taken: the proxies' ports that are in use, to which the sites add theirs.
    func sites(in world: World, settings: IngressSettings, taken: inout Set<Int>) -> [IngressSite] {
        var sites = [IngressSite(sharing: settings)]
        var places = Dictionary(uniqueKeysWithValues: (self.substituted + self.shared).map { ($0, 0) })
        for ingressClass in self.own where places[ingressClass.metadata.name] == nil {
            places[ingressClass.metadata.name] = sites.count
            sites.append(IngressSite(of: ingressClass, settings: settings, taken: &taken, world: world))
        }
        // As in Kubernetes, the newest of several default classes counts.
        let standard = self.own.last { $0.metadata.annotations[IngressNames.defaultClassMark] == "true" }
        for ingress in world.list(NetworkingV1.Ingress.self) {
            guard let name = Self.name(in: ingress) ?? standard?.metadata.name, let place = places[name] else {
                continue
            }
            sites[place].ingresses.append(ingress)
        }
        return sites
    }

    /// The names of our classes that have the nodes' addresses: those that ask for it, the built-in one, and one more.
    private var shared: [String] {
        let all = self.own.map(\.metadata)
        // Classes with an address count too, or annotating the first would make the second public.
        let first = Self.first(of: all.filter { $0.name != IngressNames.builtInClass })
        let shared = all.filter { metadata in
            let address = metadata.annotations[IngressNames.addressAnnotation]
            let isFirst = metadata.name == first?.name && self.needingAddress?.contains(metadata.name) != true
            return address == "shared" || address == nil && (isFirst || metadata.name == IngressNames.builtInClass)
        }
        return shared.map(\.name)
    }

    /// The new record of the classes that need an address of their own; nil if it is up to date. Without it, deleting
    /// the first class would make the next one public, and deleting an internal `nginx` would make its Ingresses so.
    var changedNeedingAddress: [String]? {
        guard let recorded = self.needingAddress else { return nil }
        let shared = self.shared
        let isUsual = { (name: String) in IngressNames.usualClasses[name] != nil }
        let present = self.own.map(\.metadata).filter { metadata in
            let hasAddress = metadata.annotations[IngressNames.addressAnnotation] != nil
            return !shared.contains(metadata.name) && (!hasAddress || isUsual(metadata.name))
        }
        let deleted = recorded.filter { name in isUsual(name) && !self.own.contains { $0.metadata.name == name } }
        let names = (present.map(\.name) + deleted).sorted()
        return names == recorded ? nil : names
    }

    /// Chooses the class that is served without saying where. A new class must change nothing for one in service.
    /// But of several that come together, the oldest may as well be for administrators, so the name has to tell.
    private static func first(of classes: [MetaV1.ObjectMeta]) -> MetaV1.ObjectMeta? {
        let start = classes.first?.creationTimestamp.seconds ?? 0
        let together = classes.filter { $0.creationTimestamp.seconds - start < Self.headStartSeconds }
        guard together.count > 1 else { return together.first }
        return together.first { IngressNames.usualClasses[$0.name] != nil || $0.name.parts("-").contains("public") }
    }

    /// Returns the notice for an Ingress that we serve in the place of its class's controller.
    func substitution(for ingress: NetworkingV1.Ingress) -> FieldProblem? {
        guard let name = Self.name(in: ingress), self.substituted.contains(name) else { return nil }
        let text = "there is no IngressClass \"\(name)\", so Martlet serves this Ingress until one is installed"
        return FieldProblem(FieldProblem.classSubstituted, at: "spec.ingressClassName", text)
    }

    /// The class that an Ingress names.
    static func name(in ingress: NetworkingV1.Ingress) -> String? {
        ingress.metadata.annotations["kubernetes.io/ingress.class"] ?? ingress.spec.ingressClassName
    }
}
