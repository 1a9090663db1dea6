/// The names by which users and the other components know the ingress controller.
package enum IngressNames {
    /// The `controller` of an IngressClass, and the `controllerName` of a GatewayClass, that are ours.
    package static let controller = "martlet.io/ingress"
    /// The IngressClass that every cluster has.
    package static let builtInClass = "martlet"
    /// The classes that charts often name, each with the controller that usually has it.
    package static let usualClasses = ["nginx": "k8s.io/ingress-nginx", "traefik": "traefik.io/ingress-controller"]
    /// The annotation of an IngressClass that says where it is served: `shared`, `auto`, or IP addresses.
    static let addressAnnotation = "martlet.io/address"
    /// The annotation of the built-in IngressClass that lists the classes which must not share its address.
    static let needsAddressAnnotation = "martlet.io/needs-address"
    /// The annotation of the default IngressClass.
    package static let defaultClassMark = "ingressclass.kubernetes.io/is-default-class"
    /// The annotation with which an Ingress, a Gateway, a route or a Service shares its hosts with other namespaces.
    package static let sharingAnnotation = "martlet.io/share-hosts-with"
    /// The ConfigMap in `kube-system` that records which namespace claimed which host, and the ports of the ingress.
    package static let hostsConfigMap = "martlet-ingress-hosts"
    /// The Service in `kube-system` through which the ingress gets addresses from the load balancers' pool.
    package static let addressService = "martlet-ingress"
    /// The Lease in `kube-system` of the controller's leader election.
    package static let lease = "martlet-ingress"
    /// The Role and RoleBinding in `kube-system` by which nodes read the routing table. A node serves ingress while
    /// the binding names it.
    package static let proxyRole = "martlet:ingress-proxy"
}
