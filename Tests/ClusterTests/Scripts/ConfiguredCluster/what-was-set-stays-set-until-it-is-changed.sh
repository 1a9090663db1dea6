# shellcheck shell=bash
mkdir $D/config.yaml.d; echo 'kubelet: {maxPods: 50}' | configure $D/config.yaml.d/pods.yaml
configure <<END
node: {labels: {zone: a}, taints: [{key: slow, effect: PreferNoSchedule}]}
apiServer: {nodePortRange: 20000-20001}
END
martlet up $F --detach --config $D/config.yaml --cluster-domain corp.example >/dev/null
echo "== file"; marks
k create service nodeport web --tcp 80 --node-port 30000 | grep -o 'The range.*'
echo "== running"; martlet up $F --detach --apiserver-cert-extra-sans cluster.example | grep '^ '
echo 'node: {labels: {zone: b}}' | configure; martlet up $F --detach | grep '^  --node-labels'
echo "== changed"; restart --kubelet-arg max-pods=60 --apiserver-cert-extra-sans cluster.example; marks
openssl x509 -in $D/data/pki/apiserver.crt -noout -text | grep -o 'svc.corp.example\|cluster.example'
echo "== show"; martlet config show --data-dir $D/data | grep -E 'maxPods|labels|dnsDomain'
echo "== unset"; martlet config unset kubelet --data-dir $D/data
martlet config show --data-dir $D/data | grep maxPods
martlet config unset node.labels --data-dir $D/data; martlet up $F --detach | grep '^ '
echo "== upgrade"; cp $D/config.yaml $D/good; echo 'kublet: {}' >> $D/config.yaml; cp $M $D/new
martlet upgrade apply $D/new --data-dir $D/data | grep -o 'nothing was changed'; cp $D/good $D/config.yaml
echo "== moved"; { echo "{apiVersion: martlet.io/v1, kind: ClusterConfiguration,"
    echo "dataDirectory: $D/other, stateDirectory: $D/state}"; echo ---; } > $D/moved.yaml
martlet config validate $D/moved.yaml | head -n 1 | cut -d . -f 1
echo "== invalid"; echo 'networking: {serviceCIDRs: [10.32.0.0/16]}' | configure $D/new.yaml
martlet config validate $D/new.yaml --data-dir $D/data | cut -d , -f 1
echo "== earlier version"; rm $D/data/node-flags*; sed -i '/^--role/d' $D/data/.martlet
martlet config show --data-dir $D/data | grep -E 'dnsDomain|ips'
echo "== other keys"; k create secret generic note --from-literal a=b >/dev/null
sed 's/key-[0-9a-f]*/mine/' $D/data/pki/encryption.yaml > $D/keys.yaml
restart --kube-apiserver-arg encryption-provider-config=$D/keys.yaml |
    grep -o 'which /keys.yaml does not have' | uniq
