#!/bin/bash
# A part of `make bench NAME=network`: the time from a change of NetworkPolicies to its rules in the kernel, in a cluster of
# 5,000 PODS. 100 of them are RUNNING on the measured node, each of another workload.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"

up --detach --sample --node-name measured
python3 - ${PODS:-5000} ${RUNNING:-100} <<'PYTHON'
import socket, struct, subprocess, sys, time
from apiclient import Client, report
api, pods, running = Client(), int(sys.argv[1]), int(sys.argv[2])
spaces = [f"s{number}" for number in range(50)]

def pod(number, node):
    spec = {"nodeName": node, "terminationGracePeriodSeconds": 0, "automountServiceAccountToken": False,
            "containers": [{"name": "c", "image": "martlet.local/hello:1"}]}
    metadata = {"name": f"p{number}", "labels": {"app": f"w{number // 50 % 10}"}}
    return "POST", f"/api/v1/namespaces/{spaces[number % 50]}/pods", {"metadata": metadata, "spec": spec}
def address(number):
    status = {"status": {"podIP": f"10.244.{1 + number // 250}.{2 + number % 250}"}}
    return "PATCH", f"/api/v1/namespaces/{spaces[number % 50]}/pods/p{number}/status", status
def policy(space, name, spec):
    body = {"metadata": {"name": name}, "spec": {"policyTypes": ["Ingress", "Egress"], **spec}}
    return "POST", f"/apis/networking.k8s.io/v1/namespaces/{space}/networkpolicies", body
def of_workload(space, number):
    own, world = {"podSelector": {}}, {"ipBlock": {"cidr": "0.0.0.0/0", "except": ["10.0.0.0/8"]}}
    monitoring = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "s49"}}}
    return policy(space, f"w{number}", {
        "podSelector": {"matchLabels": {"app": f"w{number}"}}, "egress": [{"to": [own, world]}],
        "ingress": [{"from": [monitoring], "ports": [{"port": 9090}]}, {"from": [own], "ports": [{"port": 8000 + number}]}]})

api.send("DELETE", "/apis/apps/v1/namespaces/default/deployments/hello")
api.send("POST", "/api/v1/nodes", {"metadata": {"name": "others"}})
api.send_all(("POST", "/api/v1/namespaces", {"metadata": {"name": space}}) for space in spaces)
while len(api.send("GET", "/api/v1/serviceaccounts?fieldSelector=metadata.name=default")["items"]) < 54: time.sleep(0.1)
api.send_all(pod(number, "measured" if number < running else "others") for number in range(pods + 1))
api.send_all(address(number) for number in range(running, pods))
while api.send("GET", "/api/v1/pods?fieldSelector=spec.nodeName=measured,status.phase=Pending")["items"]: time.sleep(0.5)

# No Service changes from here on, so that every transaction is one of the policies.
netlink = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 12)
def generation():
    """The number of the last transaction of nftables (NFT_MSG_GETGEN), which costs next to nothing to ask for."""
    netlink.send(struct.pack("=IHHII4x", 20, 10 << 8 | 16, 1, 0, 0))
    return netlink.recv(4096)[24:28]
def measure(name, requests, peers):
    """Reports the time from the answer to the last request to the last transaction, after which all peers are known."""
    time.sleep(1)
    seen, begin = generation(), time.monotonic()
    api.send_all(requests)
    start = last = time.monotonic()
    while True:
        time.sleep(0.002)
        if generation() != seen: seen, last = generation(), time.monotonic()
        if time.monotonic() < last + 2: continue
        table = subprocess.run("nft list ruleset".split(), capture_output=True, text=True).stdout
        found = table.count(": jump egress-class")
        if found == peers and generation() == seen: break
        if time.monotonic() > start + 60: sys.exit(f"{name}: {found} of {peers} peers are in the table")
    if len(requests) > 1: report(name, "requests (ms)", (start - begin) * 1000)
    report(name, "last answer to rules (ms)", (last - start) * 1000)

everyone = [{"namespaceSelector": {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": spaces}]}}]
first = policy("s0", "all", {"podSelector": {}, "ingress": [{"from": everyone}], "egress": [{"to": everyone}]})
measure(f"policies: the first, whose peers are {pods} pods", [first], pods)
measure("policies: 500 more, one for each workload", [of_workload(space, n) for space in spaces for n in range(10)], pods)
measure("policies: one more pod", [address(pods)], pods + 1)
PYTHON
