/// What people type, and what they see.
///
/// A session has a namespace of its own, of its name. `$` begins a command, `$1.28+` and `$1.30-` one that only newer
/// or older versions know, `!` what a controller would do; the lines that follow are all that is printed. `*` stands
/// for any text, a line `...` for any lines.
enum KubectlSessions {
    static let writing = ##"""
        # create
        $ create deployment web --image=nginx:1 --replicas=2 --port=80
        deployment.apps/web created
        $ create deployment web --image=nginx:1
        error: failed to create deployment: deployments.apps "web" already exists
        $ create configmap map --from-literal=a=b --from-literal=c=d
        configmap/map created
        $ create secret generic hidden --from-literal=password=secret
        secret/hidden created
        $ create secret docker-registry pull --docker-username=u --docker-password=p --docker-server=r.example.com
        secret/pull created
        $ create secret tls cert --cert=$DIR/tls.crt --key=$DIR/tls.key
        secret/cert created
        $ create serviceaccount bot
        serviceaccount/bot created
        $1.24+ create token bot --duration=600s
        ey*.*.*
        $1.24+ create token none
        error: failed to create token: serviceaccounts "none" not found
        $ create role reader --verb=get,list --resource=pods,deployments.apps --resource-name=web
        role.rbac.authorization.k8s.io/reader created
        $ create rolebinding readers --role=reader --user=jane --serviceaccount=create:bot
        rolebinding.rbac.authorization.k8s.io/readers created
        $ create clusterrole looker --verb=get --resource=nodes
        clusterrole.rbac.authorization.k8s.io/looker created
        $ create clusterrole collector --aggregation-rule=a=b
        clusterrole.rbac.authorization.k8s.io/collector created
        $ create clusterrole prober --verb=get --non-resource-url=/metrics
        clusterrole.rbac.authorization.k8s.io/prober created
        $ create clusterrolebinding lookers --clusterrole=looker --group=lookers
        clusterrolebinding.rbac.authorization.k8s.io/lookers created
        $ create quota few --hard=pods=9,cpu=9 --scopes=NotTerminating
        resourcequota/few created
        $ create quota few --hard=pods=x
        error: *quantities must match the regular expression*
        $ create priorityclass urgent --value=1000 --description=first
        priorityclass.scheduling.k8s.io/urgent created
        $ create service clusterip quiet --tcp=80:8080
        service/quiet created
        $ create service nodeport loud --tcp=80 --node-port=30123
        service/loud created
        $ create service externalname away --external-name=example.com
        service/away created
        $ create service loadbalancer shared --tcp=443
        service/shared created
        $ create job once --image=busybox -- date
        job.batch/once created
        $1.21+ create cronjob often --image=busybox --schedule='*/5 * * * *' -- date
        cronjob.batch/often created
        $1.21+ create job now --from=cronjob/often
        job.batch/now created
        $ create ingress door --class=c --rule=foo.com/bar=quiet:80,tls=cert --default-backend=quiet:80
        ingress.networking.k8s.io/door created
        $1.22+ create poddisruptionbudget most --selector=app=web --min-available=50%
        poddisruptionbudget.policy/most created
        $ create namespace made
        namespace/made created
        $ create namespace made
        Error from server (AlreadyExists): namespaces "made" already exists
        $ create configmap map -o yaml --dry-run=client
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: map
        *
        $ create configmap dry --dry-run=server -o name
        configmap/dry
        $ get configmap dry
        Error from server (NotFound): configmaps "dry" not found
        $ run single --image=nginx --labels=a=b --restart=Never --env=A=B \##
        --overrides={"spec":{"serviceAccountName":"bot"}}
        pod/single created
        $ create -f $DIR/bad.yaml
        The Deployment "bad" is invalid: *
        ...
        $1.25+ create -f $DIR/odd.yaml
        Error from server (BadRequest): error when creating "*odd.yaml": Deployment in version "v1" cannot be \##
        handled as a Deployment: strict decoding error: unknown field "spec.replicaz"
        $ delete namespace made --wait=false
        ...
        namespace "made" deleted

        # apply
        $ apply -f $DIR/web.yaml
        deployment.apps/web created
        $ apply -f $DIR/web.yaml
        deployment.apps/web unchanged
        $ diff -f $DIR/web.yaml
        $ diff -f $DIR/four.yaml
        diff *
        ...
        -  replicas: 3
        +  replicas: 4
        ...
        $ apply -f $DIR/four.yaml
        deployment.apps/web configured
        $ apply view-last-applied deployment/web -o json
        ...
            "replicas": 4,
        ...
        $ apply -f $DIR/four.yaml --dry-run=server
        deployment.apps/web unchanged (server dry run)
        $ apply --server-side -f $DIR/map.yaml
        configmap/owned serverside-applied
        $ apply --server-side --field-manager=other -f $DIR/map2.yaml
        error: Apply failed with 1 conflict: conflict with "kubectl*": .data.k
        ...
        $ apply --server-side --field-manager=other --force-conflicts -f $DIR/map2.yaml
        configmap/owned serverside-applied
        $1.21+ get configmap owned -o jsonpath={.data.k}{"\n"}{.metadata.managedFields[*].manager} \##
        --show-managed-fields
        mine
        other
        $1.23+ diff --server-side --field-manager=other -f $DIR/map.yaml --force-conflicts
        ...
        -  k: mine
        +  k: v
        ...
        $ replace -f $DIR/web.yaml
        deployment.apps/web replaced
        $ replace --force -f $DIR/four.yaml
        deployment.apps "web" deleted*
        deployment.apps/web replaced
        $ get deployment web -o jsonpath={.spec.replicas}
        4
        $ kustomize $DIR/kustom
        ...
          name: x-web
        ...
        $ apply -k $DIR/kustom
        deployment.apps/x-web created
        $ delete -k $DIR/kustom --cascade=orphan --wait=false
        deployment.apps "x-web" deleted*
        $ apply -f $DIR/two.yaml
        configmap/one created
        configmap/two created
        $1.27+ apply -f $DIR/one.yaml --prune -l set=a --prune-allowlist=core/v1/ConfigMap
        configmap/one unchanged
        configmap/two pruned
        $ delete deployment web --cascade=foreground --wait=false
        deployment.apps "web" deleted*
        $ delete configmap owned one --cascade=background
        configmap "owned" deleted*
        configmap "one" deleted*
        $ delete configmap owned --ignore-not-found
        $ delete configmap owned
        Error from server (NotFound): configmaps "owned" not found
        $ delete -f $DIR/none.yaml
        Error from server (NotFound): error when deleting "*none.yaml": configmaps "none" not found
        $ delete configmap -l set=none
        No resources found

        # change
        $ create deployment web --image=nginx:1
        deployment.apps/web created
        $ patch deployment web --type=merge -p {"metadata":{"labels":{"a":"b"}}}
        deployment.apps/web patched
        $ patch deployment web --type=merge -p {"metadata":{"labels":{"a":"b"}}}
        deployment.apps/web patched (no change)
        $ patch deployment web --type=json -p \##
        [{"op":"test","path":"/metadata/labels/a","value":"b"},{"op":"remove","path":"/metadata/labels/a"}]
        deployment.apps/web patched
        $ patch deployment web --type=json -p [{"op":"remove","path":"/metadata/labels/none"}]
        The request is invalid*
        $ patch deployment web --type=strategic -p \##
        {"spec":{"template":{"spec":{"containers":[{"name":"side","image":"side:1"}]}}}}
        deployment.apps/web patched
        $ get deployment web -o jsonpath={.spec.template.spec.containers[*].image}
        side:1 nginx:1
        $1.24+ patch deployment web --subresource=scale --type=merge -p {"spec":{"replicas":2}}
        */web patched
        $ label deployment web tier=front
        deployment.apps/web labeled
        $ label deployment web tier=back
        error: 'tier' already has a value (front), and --overwrite is false
        $ label deployment web tier=back --overwrite
        deployment.apps/web labeled
        $ label deployment --all tier-
        deployment.apps/web *labeled
        $ annotate deployment web note=one
        deployment.apps/web annotate*
        $ annotate deployment web note-
        deployment.apps/web annotate*
        $ scale deployment web --replicas=5
        deployment.apps/web scaled
        $ scale deployment web --current-replicas=2 --replicas=3
        error: Expected replicas to be 2, was 5
        $ autoscale deployment web --min=1 --max=5 --cpu-percent=80
        ...
        horizontalpodautoscaler.autoscaling/web autoscaled
        $ set image deployment/web nginx=nginx:2
        deployment.apps/web image updated
        $ set env deployment/web COLOR=blue
        deployment.apps/web env updated
        $ set env deployment/web --list
        ...
        # Deployment web, container nginx
        COLOR=blue
        ...
        $ set resources deployment web -c=nginx --limits=cpu=200m,memory=64Mi
        deployment.apps/web resource requirements updated
        $ set serviceaccount deployment web bot
        deployment.apps/web serviceaccount updated
        $ expose deployment web --port=80 --target-port=8080 --name=front
        service/front exposed
        $ set selector service front app=other
        service/front selector updated
        $ get service front -o jsonpath={.spec.selector}
        {"app":"other"}
        $ set subject rolebinding none --user=jane
        ...
        Error from server (NotFound): rolebindings.rbac.authorization.k8s.io "none" not found
        $ get deployment web -o jsonpath={..serviceAccountName}:{..containers[1].image}:{..limits.cpu}
        bot:nginx:2:200m
        """##
}
