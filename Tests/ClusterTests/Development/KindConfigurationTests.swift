import Documents
import Settings
import Testing

@testable import LocalClusters
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting

/// The translation of kind's configuration file.
struct KindConfigurationTests {
    private static func request(_ yaml: String) throws -> ClusterRequest {
        let text = "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n" + yaml
        return try #require(KindConfiguration(try YAMLReader.value(Array(text.utf8)), path: "kind.yaml")).request()
    }

    @Test func aFileForAnotherNetworkAndAnotherAPIVersionIsValid() throws {
        let request = try Self.request(
            """
            networking: {disableDefaultCNI: true, kubeProxyMode: none}
            runtimeConfig: {resource.k8s.io/v1beta2: "true"}
            nodes: [{role: control-plane, labels: {a: "x,y"}}]
            """
        )
        try request.settings.problems.check()
        #expect(request.settings.entries.count == 3 && request.labels == ["node-1": ["a": "x,y"]])
    }

    @Test func aFileForAnIngressIsTranslated() throws {
        let request = try Self.request(
            """
            name: shop
            networking: {apiServerPort: 7443, podSubnet: 10.50.0.0/16, kubeProxyMode: iptables}
            nodes:
            - role: worker
              labels: {tier: back}
              extraMounts: [{hostPath: /usr, containerPath: /mnt/usr/, readOnly: true}]
            - role: control-plane
              kubeadmConfigPatches:
              - |
                kind: InitConfiguration
                nodeRegistration:
                  kubeletExtraArgs:
                    node-labels: "ingress-ready=true"
              extraPortMappings: [{containerPort: 80, hostPort: 8000, protocol: TCP}]
            """
        )
        #expect(request.name == "shop")
        #expect(request.labels == ["node-1": ["ingress-ready": "true"], "node-2": ["tier": "back"]])
        #expect(request.mounts == [.init(source: "/usr", target: "/mnt/usr", isReadOnly: true)])
        let flags = [
            "--nodes": "2", "--control-planes": "1", "--pod-cidr": "10.50.0.0/16",
            "--publish": "127.0.0.1:7443:6443,0.0.0.0:8000:80",
        ]
        #expect(request.settings.flags == flags)
    }

    @Test(arguments: [
        ("nodes: [{image: 'kindest/node:v1.30.0'}]", "nodes[0].image"),
        ("nodes: [{role: worker}]", "nodes: has no control-plane"),
        ("nodes: [{extraPortMappings: [{containerPort: 53, hostPort: 53, protocol: udp}]}]", "[0].protocol"),
        ("nodes: [{extraMounts: [{hostPath: /missing, containerPath: /a}]}]", "/missing cannot be mounted"),
        ("nodes: [{kubeadmConfigPatches: ['{kind: ClusterConfiguration, apiServer: {}}']}]", "Patches[0]"),
        ("nodes: {role: worker}", "nodes: is not a list"), ("networking: {ipFamily: dual}", "networking.ipFamily"),
        ("networking: {kubeProxyMode: ipvs}", "kubeProxyMode"), ("containerdConfigPatches: [a]", "local registry"),
        ("nodez: []", "nodez: is unknown"),
    ])
    func aSettingThatCannotBeHonouredIsNamed(yaml: String, errorText: String) {
        let error = #expect(throws: BootstrapError.self) { try Self.request(yaml) }
        #expect(error?.message.contains(errorText) == true, "\(String(describing: error))")
    }
}
