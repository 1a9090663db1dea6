import KubernetesAPI

@testable import Proxy

extension PolicyInputs {
    /// Decodes and adds an admin policy whose spec is in YAML's flow style.
    mutating func addAdminPolicy(_ name: String, in tier: AdminPolicy.Tier, spec: String) throws {
        let yaml = "apiVersion: policy.networking.k8s.io/v1alpha1\nkind: AdminNetworkPolicy\nspec: \(spec)"
        for object in try DynamicObject.all(inYAML: yaml) {
            let spec = try object.decoded(as: AdminPolicyAPI.AdminNetworkPolicy.self).spec
            self.update(AdminPolicy(name: name, spec: spec), named: name, in: tier)
        }
    }
}
