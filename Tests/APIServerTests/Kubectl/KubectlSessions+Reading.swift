extension KubectlSessions {
    static let reading = ##"""
        # nodes
        $ create -f $DIR/node.yaml
        node/n1 created
        $ taint node n1 key=value:NoSchedule
        node/n1 tainted
        $ taint node n1 key:NoSchedule-
        node/n1 untainted
        $ taint node n1 key:NoSchedule-
        error: taint "key:NoSchedule" not found
        $ cordon n1
        node/n1 cordoned
        $ get nodes
        NAME   STATUS                       ROLES    AGE   *VERSION
        n1     Unknown,SchedulingDisabled   <none>   *
        $ uncordon n1
        node/n1 uncordoned
        $ label node n1 node-role.kubernetes.io/worker=
        node/n1 labeled
        $ drain n1 --ignore-daemonsets --force
        node/n1 cordoned
        node/n1 drained
        $ describe node n1
        Name:               n1
        Roles:              worker
        ...

        # rollout
        $ apply -f $DIR/web.yaml
        deployment.apps/web created
        ! replicasets
        $ rollout history deployment/web
        deployment.apps/web *
        REVISION  CHANGE-CAUSE
        1         first
        2         second
        *
        $ rollout history deployment/web --revision=1
        deployment.apps/web with revision #1
        Pod Template:
        ...
            Image:	nginx:1.0
        ...
        $ rollout undo deployment/web --to-revision=1
        deployment.apps/web rolled back
        $ get deployment web -o jsonpath={.spec.template.spec.containers[0].image}
        nginx:1.0
        $ rollout pause deployment/web
        deployment.apps/web paused
        $ rollout pause deployment/web
        error: deployments.apps "web" is already paused
        $ rollout undo deployment/web
        error: you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume*' and try again
        $ rollout resume deployment/web
        deployment.apps/web resumed
        $ rollout restart deployment/web
        deployment.apps/web restarted
        ! status
        $ rollout status deployment/web --timeout=10s
        deployment "web" successfully rolled out

        # read
        $ apply -f $DIR/web.yaml
        deployment.apps/web created
        $ get deployments
        NAME   READY   UP-TO-DATE   AVAILABLE   AGE
        web    0/3     0            0           *
        $ get deployments -o wide
        NAME   READY   UP-TO-DATE   AVAILABLE   AGE   *CONTAINERS   IMAGES         SELECTOR
        web    0/3     0            0           *   nginx        nginx:1.14.2   app=web
        $ get deployments --no-headers --show-labels
        web   0/3   0     0     *   app=web
        $ get deploy web -o name
        deployment.apps/web
        $ get deploy web -o \##
        custom-columns=NAME:.metadata.name,IMAGE:.spec.template.spec.containers[*].image,NONE:.spec.none
        NAME   IMAGE          NONE
        web    nginx:1.14.2   <none>
        $ get deploy -o go-template={{range.items}}{{.metadata.name}}={{.spec.replicas}}{{"\n"}}{{end}}
        web=3
        $ get deploy web -o jsonpath={.metadata.labels.app}{"\t"}{.spec.replicas}
        web	3
        $ get deploy web -o jsonpath-as-json={.spec.template.spec.containers[*].name}
        [
            "nginx"
        ]
        $ get deploy web -o yaml
        apiVersion: apps/v1
        kind: Deployment
        metadata:
        ...
          name: web
          namespace: read
        ...
        status: {}
        $ get deploy web -o json
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
        ...
        }
        $ get deploy --sort-by=.metadata.name -l app=web --field-selector=metadata.name=web
        NAME   READY   UP-TO-DATE   AVAILABLE   AGE
        web    0/3     0            0           *
        $ get pods
        No resources found in read namespace.
        $ get nonsense
        error: the server doesn't have a resource type "nonsense"
        $ get pods -l 'a in (b'
        Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label selector "a in (b", \##
        field selector "": unable to parse requirement: *
        $ get --raw /api/v1/namespaces/read
        {"kind":"Namespace","apiVersion":"v1","metadata":{"name":"read",*
        $1.23+ wait --for=jsonpath={.spec.replicas}=3 deployment/web --timeout=10s
        deployment.apps/web condition met
        $ wait --for=delete configmap/none --timeout=10s
        ...
        $ wait --for=condition=Available deployment/web --timeout=1s
        error: timed out waiting for the condition on deployments/web
        $ describe deployment web
        Name:                   web
        Namespace:              read
        ...
        Replicas:               3 desired | 0 updated | 0 total | 0 available | 0 unavailable
        ...
        $1.26+ events
        No events found in read namespace.
        $ get events
        No resources found in read namespace.

        # server
        $ explain deployment.spec.replicas
        ...
        *replicas*<integer>*
        ...
        $ explain pod.spec.containers --recursive
        ...
        *livenessProbe*
        ...
        $ explain nonsense
        *nonsense*
        $ api-resources --api-group=apps --no-headers
        controllerrevisions *apps/v1 * true *ControllerRevision
        daemonsets *ds *apps/v1 * true *DaemonSet
        deployments *deploy *apps/v1 * true *Deployment
        replicasets *rs *apps/v1 * true *ReplicaSet
        statefulsets *sts *apps/v1 * true *StatefulSet
        $ api-versions
        admissionregistration.k8s.io/v1
        ...
        v1
        $ version -o json
        ...
        *"serverVersion": {
        ...
        *"minor": "37",
        ...
        $ cluster-info
        *control plane*is running at*https://127.0.0.1:*
        ...
        $ cluster-info dump --namespaces=server -o json
        {
        ...
        $ auth can-i create deployments.apps
        yes
        $ auth can-i create deployments.apps --as=jane
        no
        $ auth can-i get /metrics --as=jane
        no
        $ auth can-i --list --as=jane
        Resources *Non-Resource URLs *Resource Names *Verbs
        selfsubject*
        ...
        $1.28+ auth whoami
        ATTRIBUTE *VALUE
        Username *admin
        Groups *[system:masters system:authenticated]
        ...
        $1.28+ auth whoami --as=jane -o jsonpath={.status.userInfo.username}
        jane
        $ auth reconcile -f $DIR/role.yaml
        role.rbac.authorization.k8s.io/r reconciled
        ...
        $ create -f $DIR/bob.yaml
        certificatesigningrequest.certificates.k8s.io/bob created
        $ create -f $DIR/eve.yaml
        certificatesigningrequest.certificates.k8s.io/eve created
        $ certificate approve bob
        certificatesigningrequest.certificates.k8s.io/bob approved
        $ certificate deny eve
        certificatesigningrequest.certificates.k8s.io/eve denied
        $ get csr bob eve --no-headers
        bob *kubernetes.io/kube-apiserver-client *admin *Approved
        eve *kubernetes.io/kube-apiserver-client *admin *Denied
        $ delete csr bob eve
        ...
        certificatesigningrequest.certificates.k8s.io "bob" deleted
        certificatesigningrequest.certificates.k8s.io "eve" deleted
        $ get --raw /readyz
        ok
        $ config view --minify -o jsonpath={.users[0].name}
        a*
        $ plugin list
        ...
        """##
}
