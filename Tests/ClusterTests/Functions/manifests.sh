# shellcheck shell=bash
# Functions that print manifests in YAML's flow style.

# object VERSION/KIND NAME [CONTENT [METADATA]]
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s, %s}, %s}\n' ${1%/*} ${1##*/} $2 "$4" "$3"; }

# service NAME SELECTOR TARGET_PORT
service() { object v1/Service $1 "spec: {selector: {$2}, ports: [{port: 80, targetPort: $3}]}"; }
