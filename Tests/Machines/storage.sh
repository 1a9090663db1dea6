#!/bin/bash
# Cuts the power of a virtual machine whose database is on a volume of a CSI driver: `make check NAME=vm-storage`.
# Usage: storage.sh PROGRAM DIRECTORY [nfs] [longhorn]
# PROGRAM is the static program of a release. DIRECTORY has the manifests of csi-driver-nfs and Longhorn as nfs.yaml and
# longhorn.yaml, and an uncompressed images.tar with all their images and postgres:15, since the machines have no
# internet. Logs are left in .build/machines/storage.
# shellcheck disable=SC2317 # `check` calls the functions that it is given.
set -euo pipefail
here=$(dirname "$(realpath "$0")") program=$1 files=$(realpath "$2") drivers=${*:3}
build=$(realpath -m "$here/../../.build/machines")
export BASE_IMAGE=${BASE_IMAGE:-$build/bookworm} MACHINES=$build/storage EXTRA_DISK=$files/images.tar MEMORY=4096
# shellcheck source=/dev/null
. "$here/report.sh"

machine() { "$here/machine.sh" "$@"; }
on() { timeout 1800 "$here/machine.sh" ssh "$1" bash storage-checks.sh "${@:2}"; }
on_both() { on two "$@" & on one "$@" && wait $!; }
describe() { machine ssh one 'mctl get pods,pvc,volumeattachments -A -o wide; mctl why'; }

boots() {
    machine start one two || return
    for name in one two; do
        machine copy $name "$program" "$here"/{../Harness/wait.sh,conditions.sh,storage-checks.sh,database.yaml} "$files"/*.yaml || return
    done
}
joins() { on one initializes && machine ssh two "$(machine ssh one martlet token create --print-join-command)"; }
moves() { machine power-cut two && on one releases_the_worker && on one has_the_rows_on one; }
returns() { machine start two && on one takes_the_worker_back && on one removes_the_database && on_both has_no_volume; }

machine stop one two
[ -e "$BASE_IMAGE/recipe" ] || "$here/base-image.sh" bookworm "$BASE_IMAGE"
rm -rf "$MACHINES"
mkdir -p "$MACHINES"
trap 'machine stop one two' EXIT
require "two machines boot" boots
require "the program installs, and imports the images" on_both installs "${program##*/}"
require "they form a cluster" joins
for driver in ${drivers:-nfs longhorn}; do
    require "martlet check names what $driver needs, and then nothing" on_both "prepares_for_$driver"
    require "$driver registers on both nodes" on one "runs_$driver"
    require "PostgreSQL on the worker writes rows to its volume" on one writes_rows "$driver"
    require "the worker loses its power, and the rows are back on the other node" moves
    require "the worker returns, and the claim is deleted without a trace" returns
done
finish
