#!/bin/bash
# Puts the kubectl that tests use at DESTINATION. It comes from conda-forge where micromamba is installed, since such
# machines often reach nothing but package mirrors, and otherwise from the Kubernetes project's own downloads.
# It is the newest version that conda-forge has, which may be older than the one that Martlet implements.
# Usage: obtain-kubectl.sh DESTINATION. KUBECTL=path copies that program instead, for a machine that reaches neither.
set -euo pipefail
destination=$1 version=1.34.3
declare -A checksums=(
    [amd64]=ab60ca5f0fd60c1eb81b52909e67060e3ba0bd27e55a8ac147cbc2172ff14212
    [arm64]=46913a7aa0327f6cc2e1cc2775d53c4a2af5e52f7fd8dacbfbfd098e757f19e9
)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
trap 'echo "cannot obtain kubectl $version: name a kubectl ${version%.*} of your own with KUBECTL=path" >&2' ERR

if [ -n "${KUBECTL:-}" ]; then
    program=$KUBECTL
elif command -v micromamba >/dev/null; then
    micromamba create --quiet --yes --no-deps --prefix "$scratch/conda" --channel conda-forge "kubernetes-client=$version"
    program=$scratch/conda/bin/kubectl
else
    program=$scratch/kubectl architecture=$(dpkg --print-architecture)
    curl -fsSL --retry 3 -o "$program" "https://dl.k8s.io/release/v$version/bin/linux/$architecture/kubectl"
    sha256sum --check --quiet <<< "${checksums[$architecture]} $program"
fi
install -D "$program" "$destination"
