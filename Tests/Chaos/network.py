"""The link that the machines share with the workload's clients, and its partitions."""
from system import KIT, run

GATEWAY = "192.0.2.1"
VIRTUAL_IP = "192.0.2.2"

# The bridge forwards the frames between machines. Those of the clients take other hooks, so a partition spares them.
RULES = """
table bridge chaos {
    set cut { type ifname; }
    chain forward { type filter hook forward priority 0; iifname @cut drop; oifname @cut drop; }
}
"""


def make():
    run("ip", "link", "set", "lo", "up")
    run(KIT, "add_switch", "self", "switch", "address", "02:00:00:00:00:01")
    run(KIT, "add_address", "self", "switch", f"{GATEWAY}/24")
    run("nft", "-f", "-", text=RULES)


def plug(name, number, pid):
    """Connects the machine of a process, and returns once it has its address."""
    run(KIT, "plug_in", "self", "switch", name, pid, "eth0", "address", f"02:00:00:00:01:{number:02}")
    run(KIT, "add_address", pid, "eth0", f"{address_of(number)}/24", GATEWAY)


def unplug(name):
    run("ip", "link", "delete", name)


def address_of(number):
    return f"192.0.2.{10 + number}"


def set_partitioned(name, is_partitioned):
    run("nft", "add" if is_partitioned else "delete", "element", "bridge", "chaos", "cut", f'{{ "{name}" }}')
