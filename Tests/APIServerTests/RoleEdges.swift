/// The edges of the roles that every cluster has: what a subject may do, and what lies just beyond.
///
/// A line names the subject (an account of `kube-system`, a group, a user, or one that the test gives a role), then
/// what it may (`+`) or may not (`-`) do: `verb:group/resource[/subresource][@namespace][=name]` or `verb:/path`.
/// The answers follow from the rules of Kubernetes' roles, worked out apart from the server's own code.
enum RoleEdges {
    static let table = """
        role=admin +get:core/pods/attach +watch:rbac.authorization.k8s.io/roles
           +create:rbac.authorization.k8s.io/rolebindings -create:rbac.authorization.k8s.io/clusterrolebindings
           -create:core/resourcequotas +create:authorization.k8s.io/localsubjectaccessreviews
           -update:core/namespaces -create:discovery.k8s.io/endpointslices
        group=system:masters +frobnicate:example.com/widgets +get:/any +post:/any
           +frobnicate:core/secrets@kube-system +get:/metrics
        role=edit +get:core/pods/attach +watch:networking.k8s.io/networkpolicies +create:core/pods/exec
           +create:core/serviceaccounts/token +impersonate:core/serviceaccounts +create:core/pods/eviction
           -create:core/resourcequotas -create:rbac.authorization.k8s.io/roles +get:core/pods/status
           -update:core/pods/status -create:core/endpoints +create:core/services
        role=system:aggregate-to-admin +create:authorization.k8s.io/localsubjectaccessreviews
           -delete:authorization.k8s.io/localsubjectaccessreviews +watch:rbac.authorization.k8s.io/roles
        role=system:aggregate-to-edit +get:core/pods/attach +watch:coordination.k8s.io/leases
        role=system:aggregate-to-view +get:core/configmaps -create:core/configmaps
           +watch:networking.k8s.io/networkpolicies -update:networking.k8s.io/networkpolicies
        role=system:auth-delegator +create:authentication.k8s.io/tokenreviews
           -delete:authentication.k8s.io/tokenreviews +create:authorization.k8s.io/subjectaccessreviews
           -watch:authorization.k8s.io/subjectaccessreviews
        group=system:authenticated +create:authorization.k8s.io/selfsubjectaccessreviews
           -delete:authorization.k8s.io/selfsubjectaccessreviews
           +create:authentication.k8s.io/selfsubjectreviews -watch:authentication.k8s.io/selfsubjectreviews
           +get:/version/ -post:/version/ +get:/apis/apps/v1 +get:/openapi +get:/openapi/v3 -get:/livez/ping
           +get:/readyz -head:/version -get:/metrics -get:/openid/v1/jwks -get:/logs
           -create:authorization.k8s.io/subjectaccessreviews -list:core/namespaces
        role=system:certificates.k8s.io:certificatesigningrequests:nodeclient
           +create:certificates.k8s.io/certificatesigningrequests/nodeclient
           -delete:certificates.k8s.io/certificatesigningrequests/nodeclient
        role=system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
           +create:certificates.k8s.io/certificatesigningrequests/selfnodeclient
           -delete:certificates.k8s.io/certificatesigningrequests/selfnodeclient
        role=system:certificates.k8s.io:kube-apiserver-client-approver
           +approve:certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client
           -approve:certificates.k8s.io/signers=other
           -create:certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client
        role=system:certificates.k8s.io:kube-apiserver-client-kubelet-approver
           +approve:certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client-kubelet
           -approve:certificates.k8s.io/signers=other
           -create:certificates.k8s.io/signers=kubernetes.io/kube-apiserver-client-kubelet
        role=system:certificates.k8s.io:kubelet-serving-approver
           +approve:certificates.k8s.io/signers=kubernetes.io/kubelet-serving
           -approve:certificates.k8s.io/signers=other
           -create:certificates.k8s.io/signers=kubernetes.io/kubelet-serving
        role=system:certificates.k8s.io:legacy-unknown-approver
           +approve:certificates.k8s.io/signers=kubernetes.io/legacy-unknown
           -approve:certificates.k8s.io/signers=other
           -create:certificates.k8s.io/signers=kubernetes.io/legacy-unknown
        account=attachdetach-controller +list:core/persistentvolumeclaims -create:core/persistentvolumeclaims
           +watch:storage.k8s.io/csinodes -update:storage.k8s.io/csinodes
        account=certificate-controller +delete:certificates.k8s.io/certificatesigningrequests
           -create:certificates.k8s.io/certificatesigningrequests
           +create:authorization.k8s.io/subjectaccessreviews -watch:authorization.k8s.io/subjectaccessreviews
           +sign:certificates.k8s.io/signers=kubernetes.io/kubelet-serving
           -approve:certificates.k8s.io/signers=kubernetes.io/kubelet-serving
           -sign:certificates.k8s.io/signers=example.com/any
           +update:certificates.k8s.io/certificatesigningrequests/approval
        account=clusterrole-aggregation-controller +escalate:rbac.authorization.k8s.io/clusterroles
           -create:rbac.authorization.k8s.io/clusterroles -escalate:rbac.authorization.k8s.io/roles
           -bind:rbac.authorization.k8s.io/clusterroles
        account=cronjob-controller +get:batch/cronjobs -create:batch/cronjobs +watch:core/pods -update:core/pods
        account=daemon-set-controller +get:apps/daemonsets -create:apps/daemonsets
           +watch:apps/controllerrevisions -deletecollection:apps/controllerrevisions
        account=deployment-controller +get:apps/deployments -create:apps/deployments +watch:core/pods
           -patch:core/pods -get:apps/deployments/scale +update:apps/deployments/status
           +update:apps/deployments/finalizers +patch:extensions/replicasets
        account=disruption-controller +get:apps/deployments -create:apps/deployments
           +get:example.com/widgets/scale -watch:example.com/widgets/scale -update:apps/deployments/scale
        account=endpoint-controller +get:core/pods -create:core/pods +create:core/endpoints/restricted
           -watch:core/endpoints/restricted
        account=endpointslice-controller +get:core/nodes -create:core/nodes
           +watch:discovery.k8s.io/endpointslices -patch:discovery.k8s.io/endpointslices
        account=endpointslicemirroring-controller +get:core/endpoints -create:core/endpoints
           +watch:discovery.k8s.io/endpointslices -patch:discovery.k8s.io/endpointslices
        account=ephemeral-volume-controller +get:core/pods -create:core/pods +watch:core/persistentvolumeclaims
           -update:core/persistentvolumeclaims
        account=expand-controller +get:core/persistentvolumes -create:core/persistentvolumes -get:core/services
           -watch:core/services
        account=generic-garbage-collector +delete:example.com/widgets -create:example.com/widgets
        account=horizontal-pod-autoscaler +get:autoscaling/horizontalpodautoscalers
           -create:autoscaling/horizontalpodautoscalers +watch:external.metrics.k8s.io/widgets
           -update:external.metrics.k8s.io/widgets +update:apps/deployments/scale -patch:apps/deployments/scale
           +get:custom.metrics.k8s.io/pods/any -get:metrics.k8s.io/pods
        account=job-controller +get:batch/jobs -create:batch/jobs +watch:core/pods -update:core/pods
        account=legacy-service-account-token-cleaner
           +get:core/configmaps=kube-apiserver-legacy-service-account-token-tracking -get:core/configmaps=other
           -create:core/configmaps=kube-apiserver-legacy-service-account-token-tracking +patch:core/secrets
           -watch:core/secrets
        account=namespace-controller +delete:core/namespaces -create:core/namespaces +watch:example.com/widgets
           -update:example.com/widgets
        account=node-controller +delete:core/nodes -create:core/nodes +watch:core/pods -update:core/pods
        account=persistent-volume-binder +create:core/persistentvolumes -deletecollection:core/persistentvolumes
           -get:core/services -watch:core/services
        account=pod-garbage-collector +delete:core/pods -create:core/pods +patch:core/pods/status
           -watch:core/pods/status
        account=pv-protection-controller +get:core/persistentvolumes -create:core/persistentvolumes
        account=pvc-protection-controller +get:core/persistentvolumeclaims -create:core/persistentvolumeclaims
           +watch:core/pods -update:core/pods
        account=replicaset-controller +get:apps/replicasets -create:apps/replicasets +watch:core/pods
           -update:core/pods
        account=replication-controller +get:core/replicationcontrollers -create:core/replicationcontrollers
           +watch:core/pods -update:core/pods
        account=resourcequota-controller +list:example.com/widgets -create:example.com/widgets
           +update:core/resourcequotas/status -patch:core/resourcequotas/status
        account=root-ca-cert-publisher +create:core/configmaps -delete:core/configmaps
        account=route-controller +list:core/nodes -create:core/nodes +patch:core/nodes/status
           -watch:core/nodes/status
        account=service-account-controller +create:core/serviceaccounts -delete:core/serviceaccounts
        account=service-controller +get:core/services -create:core/services +watch:core/nodes -update:core/nodes
        account=statefulset-controller +list:core/pods -deletecollection:core/pods +update:core/pods/finalizers
           -watch:core/pods/finalizers
        account=ttl-after-finished-controller +delete:batch/jobs -create:batch/jobs
        account=ttl-controller +list:core/nodes -create:core/nodes
        account=validatingadmissionpolicy-status-controller
           +get:admissionregistration.k8s.io/validatingadmissionpolicies
           -create:admissionregistration.k8s.io/validatingadmissionpolicies
           +update:admissionregistration.k8s.io/validatingadmissionpolicies/status
           -watch:admissionregistration.k8s.io/validatingadmissionpolicies/status
        role=system:heapster +get:core/events -create:core/events +watch:extensions/deployments
           -update:extensions/deployments
        role=system:kube-aggregator +get:core/endpoints -create:core/endpoints
        user=system:kube-controller-manager +create:coordination.k8s.io/leases
           -delete:coordination.k8s.io/leases +create:core/serviceaccounts/token
           -update:core/serviceaccounts/token
           +get:core/configmaps@kube-system=extension-apiserver-authentication
           +get:core/configmaps@kube-system=other
           +get:core/configmaps@default=extension-apiserver-authentication
           -create:core/configmaps@kube-system=extension-apiserver-authentication
           +watch:core/configmaps@kube-system +watch:core/configmaps@default -create:core/configmaps@kube-system
           +watch:coordination.k8s.io/leasecandidates@kube-system
           +watch:coordination.k8s.io/leasecandidates@default
           -patch:coordination.k8s.io/leasecandidates@kube-system +list:example.com/widgets
           -get:example.com/widgets -create:core/pods +delete:core/secrets -delete:core/serviceaccounts
           +update:coordination.k8s.io/leases@kube-system=kube-controller-manager
           -update:coordination.k8s.io/leases@default=other -impersonate:core/users
           -patch:rbac.authorization.k8s.io/clusterroles -escalate:rbac.authorization.k8s.io/clusterroles
        account=kube-dns +list:core/endpoints -create:core/endpoints -list:discovery.k8s.io/endpointslices
           -list:core/pods
        user=system:kube-scheduler +create:coordination.k8s.io/leases -delete:coordination.k8s.io/leases
           +watch:storage.k8s.io/csistoragecapacities -update:storage.k8s.io/csistoragecapacities
           +get:core/persistentvolumes -create:core/persistentvolumes +watch:core/persistentvolumeclaims
           -deletecollection:core/persistentvolumeclaims -watch:core/configmaps@kube-system
           -watch:core/configmaps@default -create:core/configmaps@kube-system
           +watch:coordination.k8s.io/leasecandidates@kube-system
           +watch:coordination.k8s.io/leasecandidates@default +create:core/bindings +create:core/pods/binding
           -create:core/pods -update:core/pods +update:core/pods/status -delete:core/nodes -get:core/secrets
           -get:core/configmaps@kube-system=kube-scheduler -get:core/configmaps@kube-system=other
           +get:core/configmaps@kube-system=extension-apiserver-authentication
           +update:coordination.k8s.io/leases@default=kube-scheduler
           +update:coordination.k8s.io/leases@kube-system=other -update:coordination.k8s.io/leases@default=other
           +patch:core/persistentvolumes -escalate:rbac.authorization.k8s.io/clusterroles
        role=system:kubelet-api-admin +get:core/nodes -create:core/nodes +frobnicate:core/nodes/stats
           +proxy:core/nodes +create:core/nodes/proxy +get:core/nodes/configz
        group=system:monitoring +get:/readyz/x -post:/readyz/x +get:/metrics +get:/metrics/slis
           -get:/metrics/cadvisor +get:/readyz/etcd
        role=system:node +create:authentication.k8s.io/tokenreviews -delete:authentication.k8s.io/tokenreviews
           +watch:node.k8s.io/runtimeclasses -update:node.k8s.io/runtimeclasses
        role=system:node-bootstrapper +create:certificates.k8s.io/certificatesigningrequests
           -delete:certificates.k8s.io/certificatesigningrequests
        role=system:node-problem-detector +get:core/nodes -create:core/nodes +patch:core/nodes/status
           -watch:core/nodes/status
        user=system:kube-proxy +list:core/endpoints -create:core/endpoints
           +watch:discovery.k8s.io/endpointslices -update:discovery.k8s.io/endpointslices +list:core/services
           -get:core/services +get:core/nodes -patch:core/nodes/status +create:events.k8s.io/events
           -get:core/secrets
        role=system:persistent-volume-provisioner +create:core/persistentvolumes
           -deletecollection:core/persistentvolumes +watch:storage.k8s.io/storageclasses
           -update:storage.k8s.io/storageclasses
        group=system:serviceaccounts +get:/openid/v1/jwks/ -post:/openid/v1/jwks/
           +get:/.well-known/openid-configuration -list:core/pods@default
        role=view +get:core/configmaps -create:core/configmaps +watch:networking.k8s.io/networkpolicies
           -update:networking.k8s.io/networkpolicies -get:core/secrets +list:core/pods/log -get:core/pods/exec
           -get:core/nodes
        account=bootstrap-signer +get:core/configmaps@kube-public -get:core/configmaps@default
           -create:core/configmaps@kube-public +update:core/configmaps@kube-public=cluster-info
           -update:core/configmaps@kube-public=other -update:core/configmaps@default=cluster-info
           -patch:core/configmaps@kube-public=cluster-info +get:core/secrets@kube-system
           -get:core/secrets@default -create:core/secrets@kube-system
        account=cloud-provider +create:core/configmaps@kube-system -create:core/configmaps@default
           -delete:core/configmaps@kube-system
        account=token-cleaner +delete:core/secrets@kube-system -delete:core/secrets@default
           -create:core/secrets@kube-system
        group=system:nodes -get:core/services -list:core/pods +get:/api
        group=system:unauthenticated +get:/livez -get:/livez/ping -get:/api
           -create:authorization.k8s.io/selfsubjectaccessreviews +get:/version/
        user=system:kube-dns -list:core/services -list:core/pods
        user=system:apiserver -list:core/pods -create:core/pods
        account=leader-election-controller +update:coordination.k8s.io/leases@kube-system
           -update:coordination.k8s.io/leases@default
        role=cluster-admin +frobnicate:core/nodes +delete:/anything
        """
}
