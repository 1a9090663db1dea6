internal import Core
internal import Documents
internal import KubernetesAPI

/// A release of a chart, in the form that k3s has for it.
struct HelmChart: CustomResource {
    static let group = HelmDefinitions.group

    struct Reference: Codable {
        var name: String?
    }

    /// Some keys of a Secret, each with a file of values.
    struct ValuesSecret: Codable {
        var name: String?
        var keys: [String]?
        /// True if the Secret is optional, and its changes cause no upgrade.
        var ignoreUpdates: Bool?
    }

    struct Spec: Codable {
        var chart: String?
        var chartContent: String?
        var version: String?
        var repo: String?
        var repoCA: String?
        var repoCAConfigMap: Reference?
        var authSecret: Reference?
        var authPassCredentials: Bool?
        var dockerRegistrySecret: Reference?
        var insecureSkipTLSVerify: Bool?
        var plainHTTP: Bool?
        var targetNamespace: String?
        var createNamespace: Bool?
        var set: [String: JSONValue]?
        var values: JSONValue?
        var valuesContent: String?
        var valuesSecrets: [ValuesSecret]?
        var takeOwnership: Bool?
        var serverSide: String?
        var forceConflicts: Bool?
        var driver: String?
        var timeout: String?
        var failurePolicy: String?
        var backOffLimit: Int32?
        var bootstrap: Bool?
        var jobImage: String?
        var podSecurityContext: CoreV1.PodSecurityContext?
        var securityContext: CoreV1.SecurityContext?
    }

    /// It has only the fields of k3s' CRD, which a migrated cluster keeps.
    struct Condition: Codable, Equatable {
        var type: String
        var status: String
        var reason: String?
        var message: String?
    }

    struct Status: Codable, Equatable {
        var jobName: String?
        var conditions: [Condition]?
    }

    /// The annotation with the name of the controller that carries a chart out.
    static let managerAnnotation = "helmcharts.cattle.io/managed-by"
    /// The name of k3s' controller, whose place Martlet takes.
    static let ownManager = "helm-controller"
    private static let unmanagedAnnotation = "helmcharts.helm.cattle.io/unmanaged"

    var metadata: MetaV1.ObjectMeta
    var spec: Spec?
    var status: Status?

    /// True if no controller may run Helm for it. As in k3s, the annotation's value does not matter.
    var isUnmanaged: Bool { self.metadata.annotations[Self.unmanagedAnnotation] != nil }
    /// True if another controller has claimed it.
    var hasOtherManager: Bool {
        self.metadata.annotations[Self.managerAnnotation] ?? Self.ownManager != Self.ownManager
    }
    /// False if it names no chart, for which k3s uninstalls nothing.
    var hasSource: Bool { self.spec?.chart?.nonEmpty != nil || self.spec?.chartContent?.nonEmpty != nil }
}

/// Further values for the HelmChart of the same name, which somebody else may manage.
struct HelmChartConfig: CustomResource {
    static let group = HelmDefinitions.group

    var metadata: MetaV1.ObjectMeta
    /// The CRD allows only the values, `failurePolicy`, `serverSide` and `forceConflicts`.
    var spec: HelmChart.Spec?
}
