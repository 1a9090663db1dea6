"""Steps that bring their own trouble, and judge their own outcome. Each needs a cluster in which nothing is wrong."""
import contextlib
import json
import os
import time

import faults
import network
import registry
from api import Unavailable
from cluster import COMMAND_SECONDS
from faults import need
from machine import DATA, HERE
from model import Violation
from operations import attempt
from system import KIT, WORLD, note, run
from waiting import wait_for

PODS = "/api/v1/namespaces/default/pods"
CHARTS = "/apis/helm.cattle.io/v1/namespaces/kube-system/helmcharts"
ANOTHER_PROGRAM = HERE.parent / "Harness/another-program.sh"
# A node has to be able to replace its program, so an upgrade of all nodes begins with a copy on each machine's disk.
OWN_PROGRAM = "/var/lib/own/martlet"
PATIENCE_SECONDS = int(os.environ.get("PATIENCE", 90))


def need_health(cluster):
    need(not cluster.causes() and len(cluster.expected_machines) == len(cluster.machines), "something is wrong")


def ask(cluster, method, path, body=None):
    """Returns the answer to a request, or None."""
    with contextlib.suppress(Unavailable):
        return cluster.workload.request(method, path, body)
    return None


def await_words(cluster, path, words, failure):
    """Waits until the object or list at a path has some words, which are to name a cause."""
    if not wait_for(lambda: words in json.dumps(ask(cluster, "GET", path)) or time.sleep(0.5), PATIENCE_SECONDS + 60):
        raise Violation("unexplained", f"{failure}: {json.dumps(ask(cluster, 'GET', path))[-1000:]}")


def run_with_power_cut(cluster, machine, command, victim, when):
    """Runs a command, and has the victim lose its power and boot again as soon as `when` is true of the output."""
    note(f"  {machine}$ {command}")
    terminal = machine.terminal(command)
    wait_for(lambda: not terminal.is_running or when(terminal.output), COMMAND_SECONDS)
    note(f"  {victim} loses its power")
    faults.power_cut(cluster, victim)
    victim.power_on()
    if not terminal.wait(2 * COMMAND_SECONDS):
        raise Violation("failed command", f"`{command}` does not end after a power cut:\n{terminal.output}")
    note(f"    {terminal.output}")
    cluster.await_starts(PATIENCE_SECONDS)


def repeat(cluster, machine, command):
    """The guide says to run an interrupted command again. The nodes may need a moment after their boot."""
    if not wait_for(lambda: cluster.run(machine, command).has_succeeded or time.sleep(2), PATIENCE_SECONDS):
        raise Violation("failed command", f"`{command}` does not finish after a power cut")


def use_own_programs(cluster):
    for machine in cluster.machines:
        if not machine.file(OWN_PROGRAM).exists():
            cluster.require(machine, f"install -D -t {os.path.dirname(OWN_PROGRAM)} /usr/local/former/martlet "
                                     "/usr/local/current/containerd-shim-martlet-v1 && sync")
        machine.use_program(OWN_PROGRAM)
        cluster.require(machine, "martlet upgrade apply")


def upgrade_all(cluster, victim, cut="trial"):
    need_health(cluster)
    first = cluster.control_planes[0]
    use_own_programs(cluster)
    mark = str(cluster.workload.round)
    run(ANOTHER_PROGRAM, WORLD / "current/martlet", first.file("/root/new"), mark)
    cluster.require(first, "sync")
    command = "martlet upgrade apply /root/new --all-nodes --observe 1s --timeout 30s"
    signs = {"copy": "programs/*/martlet.new", "trial": "unconfirmed"}

    def has_come(output):
        if cut == "install":
            return victim.file(f"{OWN_PROGRAM}.new").exists() or f"install on {victim}" in output
        return any(victim.file(f"{DATA}/upgrade").glob(signs[cut]))

    run_with_power_cut(cluster, first, command, victim, has_come)
    repeat(cluster, first, command)
    for machine in cluster.machines:
        if run(ANOTHER_PROGRAM, machine.file(OWN_PROGRAM)) != mark:
            raise Violation("failed command", f"{machine} has kept its program")


def roll_out(cluster, _, interrupted=None):
    """Upgrades all nodes from a control plane. Unlike `upgrade_all`, it leaves the trouble to other steps."""
    first = cluster.control_planes[0]
    faults.need_awake(first)
    if not first.file("/root/new").exists():
        need_health(cluster)
        use_own_programs(cluster)
        run(ANOTHER_PROGRAM, WORLD / "current/martlet", first.file("/root/new"), "new")
        cluster.require(first, "sync")
    attempt(cluster, first, "martlet upgrade apply /root/new --all-nodes --observe 5s --timeout 30s", interrupted)


def fail_chart(cluster, _):
    """The Job's image has no Helm."""
    need_health(cluster)
    name = f"failing-{cluster.workload.round}"
    spec = {"chart": "shop", "repo": registry.URL, "jobImage": registry.IMAGE}
    chart = {"apiVersion": "helm.cattle.io/v1", "kind": "HelmChart", "metadata": {"name": name}, "spec": spec}
    cluster.workload.request("POST", CHARTS, chart)
    await_words(cluster, f"{CHARTS}/{name}", "helm: not found", "the chart's status does not say why it fails")


def hang_credentials(cluster, machine):
    """The pod stays, so the provider hangs again and again during the steps that follow."""
    need_health(cluster)
    name = f"hung-{cluster.workload.round}"
    spec = {"nodeName": machine.name, "containers": [{"name": "main", "image": "hung.test/image:1"}]}
    cluster.workload.request("POST", PODS, {"metadata": {"name": name}, "spec": spec})
    cluster.workload.begin_round()
    if not wait_for(lambda: not cluster.workload.outages(), 45):
        raise Violation("unexplained", f"beside a hung credential provider: {cluster.workload.outages()}")
    events = f"/api/v1/namespaces/default/events?fieldSelector=involvedObject.name={name}"
    await_words(cluster, events, "the credential provider sleep", "no event names the credential provider")


def remap(cluster, machine):
    """A worker's connections to the API get one source address and then another, and its kubelet cannot be dialled."""
    need_health(cluster)
    need(not machine.is_control_plane, f"{machine} is a control plane")

    def shell(script):
        run(KIT, "on", machine.pid, "sh", "-ec", script)

    def is_reached():
        return ask(cluster, "GET", f"/api/v1/nodes/{machine}/proxy/pods") or time.sleep(0.2)

    shell("nft 'table ip router { chain in { type filter hook input priority -50; iifname eth0 tcp dport 10250 drop; };"
          " chain out { type nat hook postrouting priority 50; }; }'")
    former = None
    for address in [network.address_of(machine.number + offset) for offset in [100, 200]]:
        # Dropping all packets of the former mapping tells neither end.
        cut = f"ip daddr {former}" if former else "iifname eth0 ct status ! snat"
        shell(f"ip address add {address}/32 dev eth0; nft flush chain router out; "
              f"nft add rule router out oifname eth0 tcp dport 6443 snat to {address}; "
              f"nft add rule router in {'ct reply ' * bool(former)}{cut} tcp sport 6443 drop")
        begin = time.monotonic()
        if not wait_for(is_reached, PATIENCE_SECONDS):
            raise Violation("not healed", f"the API server does not reach {machine} behind {address}")
        note(f"  {machine} is reached behind {address} after {time.monotonic() - begin:.1f} s")
        former = address
    faults.reboot(cluster, machine)
