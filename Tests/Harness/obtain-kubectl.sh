#!/bin/bash
# Puts the kubectl that tests use at DESTINATION. It comes from conda-forge where micromamba is installed, since such
# machines often reach nothing but package mirrors, and otherwise from the Kubernetes project's own downloads.
# Usage: obtain-kubectl.sh DESTINATION. KUBECTL=path copies that program instead, for a machine that reaches neither.
set -euo pipefail
destination=$1 version=1.32.3
declare -A checksums=(
    [amd64]=ab209d0c5134b61486a0486585604a616a5bb2fc07df46d304b3c95817b2d79f
    [arm64]=6c2c91e760efbf3fa111a5f0b99ba8975fb1c58bb3974eca88b6134bcf3717e2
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
