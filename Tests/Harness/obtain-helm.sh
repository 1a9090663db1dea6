#!/bin/bash
# Puts the Helm that tests use at DESTINATION: that of conda-forge where micromamba is installed, and otherwise that of
# the Helm project's own downloads. Its version is that of the default image for HelmCharts.
# Usage: obtain-helm.sh DESTINATION. HELM=path copies that static program instead, for a machine that reaches neither.
set -euo pipefail
destination=$1 version=3.19.0
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
trap 'echo "cannot obtain Helm $version: name one of your own with HELM=path" >&2' ERR

if [ -n "${HELM:-}" ]; then
    program=$HELM
elif command -v micromamba >/dev/null; then
    micromamba create --quiet --yes --no-deps --prefix "$scratch/conda" --channel conda-forge "kubernetes-helm=$version"
    program=$scratch/conda/bin/helm
else
    platform=linux-$(dpkg --print-architecture)
    curl -fsSL --retry 3 "https://get.helm.sh/helm-v$version-$platform.tar.gz" | tar -xz -C "$scratch"
    program=$scratch/$platform/helm
fi
install -D "$program" "$destination"
