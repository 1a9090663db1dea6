# shellcheck shell=bash
# Functions that print manifests in YAML's flow style.

# object VERSION/KIND NAME [CONTENT [METADATA]]
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s, %s}, %s}\n' ${1%/*} ${1##*/} $2 "$4" "$3"; }
