#!/bin/bash
# Tries a package on virtual Debian machines: `make check NAME=vm`. Logs are left in .build/machines/test.
# Usage: run.sh PACKAGE.deb [node] [cluster] [firewalls]
# shellcheck disable=SC2317 # `check` calls the functions that it is given.
set -euo pipefail
here=$(dirname "$(realpath "$0")") package=$1
build=$(realpath -m "$here/../../.build/machines")
export BASE_IMAGE=$build/bookworm MACHINES=$build/test
# shellcheck source=/dev/null
. "$here/report.sh"
parts=${*:2}
for part in ${parts:=node cluster firewalls}; do
    [[ $part =~ ^(node|cluster|firewalls)$ ]] || { echo "the parts are node, cluster and firewalls, not $part" >&2; exit 2; }
done

is_wanted() { [[ $parts = *$1* ]]; }
machine() { "$here/machine.sh" "$@"; }
on() { timeout 900 "$here/machine.sh" ssh "$1" bash checks.sh "${@:2}"; }
describe() { on one describe_machine; }
behind_firewalls() { timeout 1500 "$here/machine.sh" ssh one bash firewalls.sh "$1"; }

boots() {
    machine start "$1" && machine copy "$1" "$here"/{../Harness/wait.sh,conditions.sh,checks.sh,firewalls.sh,workload.yaml} "$MACHINES"/*.deb &&
        on "$1" is_a_usual_debian
}
reboots_without_pods() { machine reboot one && on one notes_the_shutdown_time; }
# Usage: reboots [COMMAND]
reboots() { machine reboot one "$@" && on one comes_back; }
reboots_with_parting_pods() { on one runs_parting_pods && reboots 'systemctl reboot'; }
loses_power() { machine power-cut one && machine start one && on one comes_back; }
joins() { machine ssh two "$(machine ssh one martlet token create --print-join-command)" && on two imports_an_image; }

machine stop one two
"$here/base-image.sh" bookworm "$BASE_IMAGE"
rm -rf "$MACHINES"
mkdir -p "$MACHINES"
trap 'machine stop one two; rm -rf "$MACHINES"/{*.deb,upgrade}' EXIT
cp "$package" "$MACHINES/martlet.deb"
dpkg-deb --raw-extract "$package" "$MACHINES/upgrade"
sed -i 's/^Version: .*/&.1/' "$MACHINES/upgrade/DEBIAN/control"
dpkg-deb -Zzstd -z1 --build "$MACHINES/upgrade" "$MACHINES/upgrade.deb" > /dev/null

require "Debian boots with systemd, cgroup v2 and AppArmor" boots one
require "the package installs, and starts nothing" on one installs

if is_wanted node; then
    require "the unit starts a node" on one starts
    check "the unit notifies systemd, and keeps that from its children" on one notifies
    check "martlet up --detach hands a stopped node back to the unit" on one returns_to_the_unit
    require "the node is back after a reboot without pods" reboots_without_pods
    require "the sample answers" on one runs_the_sample
    require "a pod with a claim answers by Service name, NodePort and Ingress" on one runs_the_workload
    # For egress, `martlet check` pings the default gateway, connects to its TCP port 53 (a refusal counts), and asks the name
    # servers of /etc/resolv.conf for `. NS` (any response counts). A pod must get the answers that its machine gets. If the
    # machine gets none, egress is skipped; if only the gateway answers, the name server is reported as dead.
    check "martlet status and check find nothing" on one is_found_well
    check "martlet status lists the pods of a stopped node, and the bundle has the journal" on one is_diagnosed_while_stopped
    check "limits reach the cgroup" on one applies_limits
    check "memory QoS follows its settings and a resize" on one protects_and_throttles_memory
    check "pods are in slices and scopes of systemd" on one uses_the_systemd_driver
    check "a container over its limit is OOMKilled" on one names_the_oom_kill
    check "AppArmor confines containers" on one confines_by_apparmor
    check "a claim's size is enforced" on one enforces_the_quota
    check "a NetworkPolicy is enforced" on one enforces_a_policy
    check "pods get the name servers behind systemd-resolved" on one uses_the_servers_of_resolved
    check "pods and limits survive daemon-reload" on one survives_daemon_reload
    for unit in martlet nftables; do check "pods survive a restart of $unit" on one survives_restart_of $unit; done
    check "the restart left no process in the unit" on one leaves_nothing_in_the_unit
    check "the watchdog replaces a supervisor that hangs" on one is_watched
    check "systemd-networkd restarts, and leaves Martlet's links alone" on one is_left_alone_by_networkd
    check "pods survive an upgrade" on one upgrades
    check "pods survive reinstalling" on one reinstalls
    check "a failed pull is logged as a warning" on one logs_a_failed_pull
    require "pods and data are back after a reboot" reboots_with_parting_pods
    check "martlet logs shows it after the reboot" on one shows_the_failed_pull
    check "the pods delayed the reboot by at most 10 s" on one shut_down_quickly
    check "a preStop hook reached a Service and wrote to its volume" on one ran_the_hook
    require "they are back after a reboot that bypasses logind" reboots 'systemctl start --no-block reboot.target'
    check "the pods delayed that by at most 10 s, too" on one shut_down_quickly
    require "pods and data are back after a power cut" loses_power
    check "apt purge leaves only the volumes" on one purges
    check "apt purge unloads the AppArmor profile" on one unloads_the_profile
    require "the package installs again" on one installs
fi

if is_wanted cluster; then
    require "init makes a cluster with WireGuard" on one founds_a_cluster
    check "init has handed the node to the unit" on one runs_as_the_unit
    require "a second machine boots" boots two
    require "the package installs there" on two installs
    require "it joins" joins
    check "its pod reaches a Service on the first through WireGuard" on one encrypts_between_nodes
    for name in one two; do check "martlet status and check find nothing on $name" on $name is_found_well; done
    for name in one two; do require "the NFS and iSCSI clients install on $name" on $name installs_storage_clients; done
    check "pods of both machines share an NFS export" on one shares_an_export
    check "the export's server goes away and returns, and holds up no other pod" on one loses_the_nfs_server
    check "the export outlives its pods" on one keeps_the_export
    check "a blank iSCSI disk behind CHAP is formatted and mounted" on one mounts_an_iscsi_disk
    check "it moves to the other machine with its data, once its pod is gone" on one moves_the_iscsi_disk
    for name in one two; do check "no iSCSI session or password is left on $name" on $name has_no_iscsi_session; done
    check "martlet check names a blocked WireGuard port" on one names_a_blocked_tunnel
    check "NetworkManager leaves Martlet's links alone" on two is_left_alone_by_network_manager
    machine stop two
fi

if is_wanted firewalls; then
    require "the first machine is reset, and gets a neighbour" behind_firewalls gets_a_neighbour
    require "pods and containers work when Docker comes after Martlet" behind_firewalls docker_comes_later
    check "they work after ufw enable, and port 6443 stays closed" behind_firewalls ufw_comes_later
    check "they work after ufw reloads and Docker restarts" behind_firewalls ufw_and_docker_reload
    check "they work when firewalld comes after Martlet" behind_firewalls firewalld_comes_later
    check "they work after firewalld reloads" behind_firewalls firewalld_reloads
    require "reset leaves no rule, and Docker its network" behind_firewalls resets
    check "after Docker and firewalld, all works, and reset restores their rules" behind_firewalls firewalld_comes_first
    check "after Docker and ufw, all works, and reset restores their rules" behind_firewalls ufw_comes_first
fi
finish
