/// The names by which users and the other components know the ingress controller.
package enum IngressNames {
    /// The `controller` of an IngressClass, and the `controllerName` of a GatewayClass, that are ours.
    package static let controller = "martlet.io/ingress"
    /// The annotation of the default IngressClass.
    package static let defaultClassMark = "ingressclass.kubernetes.io/is-default-class"
}
