#!/bin/bash
# Tries `martlet upgrade apply --all-nodes` on two virtual machines whose nodes systemd runs: `make check NAME=vm-upgrade`.
# Usage: upgrade.sh PROGRAM, which is the static program of a release. Logs are left in .build/machines/upgrade.
# shellcheck disable=SC2016,SC2317 # A machine expands the quoted words, and `check` calls the functions.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
build=$(realpath -m "$here/../../.build/machines")
export BASE_IMAGE=${BASE_IMAGE:-$build/bookworm} MACHINES=$build/upgrade
# shellcheck source=/dev/null
. "$here/report.sh"

machine() { "$here/machine.sh" "$@"; }
on() { timeout 900 "$here/machine.sh" ssh "$@"; }
on_both() { on one "$@" && on two "$@"; }
describe() { on_both 'cat /var/lib/martlet/upgrade/log; journalctl -u martlet -n 30'; }
upgrade() { on one "martlet upgrade apply --all-nodes --timeout 3m --observe 2s $1"; }
lives() { on one "mctl get pods -o jsonpath='{..containerID} {..restartCount}'"; }

installs() { machine start one two && machine copy one "$1" && machine copy two "$1" && on_both "chmod +x ${1##*/} && ./${1##*/} install --no-start"; }
forms_a_cluster() {
    on one 'martlet init --node-ip 192.168.77.1 && martlet up --detach --sample' &&
        on two "$(on one martlet token create --print-join-command)" && lives > "$MACHINES/lives"
}
makes_programs() {
    for name in one two; do machine copy $name "$here/../Harness/another-program.sh" || return; done
    on one 'bash another-program.sh /usr/local/bin/martlet new N &&
        printf "#!/bin/sh\n[ \$1 != up ] && exec /root/new \"\$@\"" > broken && chmod +x broken'
}
# runs NAME MARK: the unit runs the program that has this mark, and would start it again.
runs() {
    on "$1" "test ! -e /run/systemd/system/martlet.service.d/zz-upgrade.conf && systemctl is-active martlet &&
        for file in /proc/\$(systemctl show -P MainPID martlet)/exe /usr/local/bin/martlet; do
            [ \"\$(bash another-program.sh \$file)\" = '$2' ] || exit; done"
}
rolls_back() { grep 'the nodes run their installed programs' <<< "$(upgrade broken 2>&1 | tee /dev/stderr)" && runs one ''; }
upgrades() { upgrade new && runs one N && runs two N && lives | diff "$MACHINES/lives" -; }
survives_a_power_cut() { machine power-cut two && machine start two && runs two N; }

machine stop one two
[ -e "$BASE_IMAGE/recipe" ] || "$here/base-image.sh" bookworm "$BASE_IMAGE"
rm -rf "$MACHINES"
mkdir -p "$MACHINES"
trap 'machine stop one two' EXIT
require "the program installs on both machines" installs "$1"
require "they form a cluster" forms_a_cluster
require "there is a new program, and a broken one" makes_programs
check "the broken one is rolled back" rolls_back
require "the new one replaces both, and no pod restarts" upgrades
check "the worker has it after a power cut" survives_a_power_cut
finish
