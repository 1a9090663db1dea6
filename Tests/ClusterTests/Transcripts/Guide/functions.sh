# shellcheck shell=bash
# Functions for the tests of the guide and the examples.

# follow PAGE [HEADING]: runs the `sh` blocks of a page of the guide, or of one section. Each must succeed, and print all
# lines of the `text` blocks that come before the next one.
follow() {
    local blocks=$D/blocks/$1${2//[^a-z]/} block
    mkdir -p $blocks && awk -v folder=$blocks -v heading="$2" '
        /^## / { section = substr($0, 4) }
        heading != "" && section != heading { next }
        /^```/ { language = substr($0, 4); count += language == "sh"; next }
        language == "sh" || language == "text" { print > sprintf("%s/%02d.%s", folder, count, language) }
    ' "$ROOT/Sources/Guide.docc/$1.md" || return
    [ ! -e $blocks/00.text ] || { echo "a text block comes before the first command"; return 1; }
    for block in "$blocks"/*.sh; do
        block=${block%.sh}
        touch $block.text
        if ! bash -e $block.sh &> $block.output || grep -qvxFf $block.output $block.text; then
            tail -n +1 $block.{sh,text,output}
            return 1
        fi
    done
}

# sudo [VARIABLE=VALUE] COMMAND: stands in for sudo, since tests are root already. The command may be a function.
sudo() { if [[ $1 = *=* ]]; then env "$@"; else "$@"; fi; }
export -f sudo

# reader_machine: lets the pages' commands run without flags for directories, as on a reader's machine. The usual paths
# become the machine's own, and lead to the cluster in $D.
reader_machine() {
    local path
    mkdir -p $D/opt/{upper,work} /etc/martlet/config.yaml.d &&
        mount -t overlay -o lowerdir=/opt,upperdir=$D/opt/upper,workdir=$D/opt/work none /opt || return
    for path in /var/lib /var/log /run; do mount -t tmpfs -o mode=755 none $path || return; done
    ln -s $D/data /var/lib/martlet || return
    cat > /etc/martlet/config.yaml.d/directories.yaml << END
{apiVersion: martlet.io/v1, kind: ClusterConfiguration,
 dataDirectory: $D/data, stateDirectory: $D/state, kubeconfig: $D/kubeconfig}
END
}

# shop_image [NAME]: writes the file that `docker save` would have written in "Your first application".
shop_image() { busybox_image ${1:-shop:1} '{StopSignal: "SIGKILL"}' > shop.tar; }

# first_application: starts the reader's cluster, with the application on which other pages build.
first_application() { reader_machine && quietly martlet up --detach && shop_image && follow FirstApplication; }

# shop_chart: writes a chart into the folder `chart`, with a Deployment and a test.
shop_chart() {
    mkdir -p chart/templates && echo '{apiVersion: v2, name: shop, version: 1.0.0}' > chart/Chart.yaml &&
        echo 'image: "shop:1"' > chart/values.yaml && cat > chart/templates/all.yaml << 'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: shop, image: "{{ .Values.image }}"}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: test, annotations: {helm.sh/hook: test}}
spec: {restartPolicy: Never, containers: [{name: test, image: "{{ .Values.image }}", command: ["true"]}]}
END
}

# used_claim NAME [POD_FIELDS]: makes a PVC in the namespace `shop`, whose pod has come and gone.
used_claim() {
    apply -n shop << END && await pod/$1 ready -n shop && quietly kubectl delete pod $1 -n shop
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {$2
 volumes: [{name: v, persistentVolumeClaim: {claimName: $1}}],
 containers: [{name: c, image: "shop:1", volumeMounts: [{name: v, mountPath: /data}]}]}}
END
}

# program_in FOLDER [MARK]: copies the program under test there, as another version of it.
program_in() { mkdir $1 && another_program $M $1/martlet $2 && ln -s ${M%/*}/{containerd-shim-martlet-v1,mctl} $1; }

# remedies: prints the kind and the remedy of each finding of `martlet status`.
remedies() { martlet status -o json | jq -r '.attention[] | "\(.kind): \(.remedy)"'; }

# example NAME [--remove]: runs an example as `make example` does.
example() { MARTLET=$M MARTLET_FLAGS="--data-dir $D/data" "$ROOT/Sources/Examples/$1/run.sh" "${@:2}"; }

# all_examples [--remove]: runs all examples side by side, and prints the output of those that fail.
all_examples() {
    local script process processes=()
    for script in "$ROOT"/Sources/Examples/*/run.sh; do
        quietly example "$(basename "${script%/*}")" "$@" &
        processes+=($!)
    done
    for process in "${processes[@]}"; do wait $process || return; done
}

# scrape URL [CURL ARGUMENT...]: a request to a server whose certificate is from the cluster's CA.
scrape() { curl -sS -m 60 --cacert $D/data/pki/ca.crt "$@"; }
