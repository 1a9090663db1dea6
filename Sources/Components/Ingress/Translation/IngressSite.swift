internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The place at which some IngressClasses are served: the nodes' addresses, or one class's own.
struct IngressSite {
    /// The ports at which the proxies listen.
    struct Ports {
        var http: Int
        var https: Int
        /// False for the ports of a class that has its own address, to which its Service leads.
        var areShared = true
    }

    private static let field = "spec.ingressClassName"

    var ingresses: [NetworkingV1.Ingress] = []
    /// Nil while its Ingresses cannot be served.
    private(set) var ports: Ports?
    /// The reason why clients cannot reach its Ingresses.
    private(set) var problem: FieldProblem?
    /// The Service of a class that has its own address.
    private var own: (proxy: ProxyService, service: CoreV1.Service, owner: CoreV1.ObjectReference)?

    /// Creates the site at the nodes' addresses.
    init(sharing settings: IngressSettings) {
        self.ports = Ports(http: settings.httpPort, https: settings.httpsPort)
    }

    /// Creates the site of a class that does not share those.
    /// - Parameter taken: the proxies' ports that are in use, to which it adds its own.
    init(of ingressClass: NetworkingV1.IngressClass, settings: IngressSettings, taken: inout Set<Int>, world: World) {
        let name = ingressClass.metadata.name
        let wishes: [String]
        do {
            wishes = try Self.wishes(of: ingressClass, supply: settings.gatewayAddresses)
        } catch {
            self.problem = error
            return
        }
        let owner = CoreV1.ObjectReference(to: ingressClass)
        let key = ObjectKey(namespace: PublishedTable.namespace, name: "\(IngressNames.addressService)-\(name)")
        var proxy = ProxyService(key, of: owner, world: world)
        proxy.claimPorts(besides: &taken)
        let ports = [("http", settings.httpPort), ("https", settings.httpsPort)].map { name, number in
            CoreV1.ServicePort {
                $0.name = name
                $0.port = Int32(number)
                $0.protocol = .tcp
            }
        }
        if !proxy.isNameTaken { self.own = (proxy, proxy.service(.loadBalancer, ports: ports, wishes: wishes), owner) }
        if let http = proxy.proxyPorts[settings.httpPort], let https = proxy.proxyPorts[settings.httpsPort] {
            self.ports = Ports(http: http, https: https, areShared: false)
        }
        guard proxy.balancerAddresses.isEmpty else { return }
        self.problem = FieldProblem("AddressNotAssigned", at: Self.field, proxy.lack(of: "address"))
    }

    /// Returns the addresses that a class asks for, which are none for `auto`.
    private static func wishes(of ingressClass: NetworkingV1.IngressClass, supply: GatewayAddressSupply)
        throws(FieldProblem) -> [String]
    {
        let name = ingressClass.metadata.name
        let annotate = "`kubectl annotate --overwrite ingressclass \(name) \(IngressNames.addressAnnotation)=VALUE`"
        let remedy =
            "run \(annotate) with an IP address, with auto, or with shared for the address of the other classes"
        func addressProblem(_ reason: String) -> FieldProblem {
            FieldProblem("IngressClassHasNoAddress", at: Self.field, "the class \(name) is not served: \(reason)")
        }
        guard let text = ingressClass.metadata.annotations[IngressNames.addressAnnotation] else {
            throw addressProblem("it has no address, and might not be meant for the public; \(remedy)")
        }
        let words = text == "auto" ? [] : text.parts(",").map(\.trimmed)
        let addresses = words.compactMap { IPAddress($0) }
        guard Set(addresses.map(\.family)).count == words.count, text == "auto" || !words.isEmpty else {
            throw addressProblem("\"\(text.prefix(100))\" is not one address of each IP family; \(remedy)")
        }
        guard supply != .clusterIPs else {
            throw addressProblem(
                "its own address needs a --load-balancer-pool, or another controller of load balancers"
            )
        }
        return addresses.map(\.description)
    }

    /// The addresses of a class that has its own.
    var addresses: [String] { Array(self.own?.proxy.balancerAddresses.prefix(16) ?? []) }

    /// Returns its Service and EndpointSlices; nil if it needs none.
    /// - Parameter nodes: the ready nodes that serve ingress.
    func objects(nodes: [CoreV1.Node]) -> ProxyService.Objects? {
        self.own.map { proxy, service, owner in
            let slices = proxy.proxySlices(for: service.spec.ports, nodes: nodes)
            return ProxyService.Objects(owner: owner, version: owner.resourceVersion, service: service, slices: slices)
        }
    }
}
