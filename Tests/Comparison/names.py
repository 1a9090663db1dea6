"""The cluster's DNS beside CoreDNS: Services and EndpointSlices, a Corefile, an upstream server, and queries."""
import contextlib
import random
import socket
import socketserver
import threading

import dns.exception
import dns.flags
import dns.message
import dns.query
import dns.rcode
import dns.rdatatype
import dns.reversename
import dns.rrset

from allowed import Noted
from side import Subject
from waiting import until

UPSTREAM_PORT, STUB_PORT, COREDNS_PORT, MARTLET_PORT = 5301, 5302, 5353, 10053
# An AAAA record under the longest label that the seeds give to an endpoint.
ADDRESS_RECORD_BYTES_MAX = 50
TYPES = ["A"] * 6 + ["AAAA", "AAAA", "SRV", "SRV", "SRV", "TXT", "CNAME", "MX", "HTTPS", "ANY", "SOA", "NS", "PTR"]
# The first label of an outside name says how the upstream server answers.
OUTSIDE = ["one", "three", "many", "alias", "dangling", "missing", "empty", "failing", "refused", "short", "lost"]
PORTS = [("http", 80, "TCP"), ("dns", 53, "UDP"), ("dns-tcp", 53, "TCP"), ("sql", 5432, "TCP"), ("sig", 9, "SCTP")]
# This is kubeadm's Corefile with a stub domain, a second cluster domain, and the plugins that people add most often.
COREFILE = f"""
.:53 {{
    errors
    rewrite name suffix .alias.test .default.svc.cluster.local answer auto
    template IN A wild.test {{
        match ^host-(?P<last>[0-9]+)[.]
        answer "{{{{ .Name }}}} 20 IN A 198.18.0.{{{{ .Group.last }}}}"
        fallthrough
    }}
    hosts {{
        198.18.1.1 registry.test mirror.test
        2001:db8::1 registry.test
        198.18.1.2 registry.stub.test
        ttl 25
        fallthrough
    }}
    kubernetes cluster.local other.local in-addr.arpa ip6.arpa {{
        pods insecure
        fallthrough in-addr.arpa ip6.arpa
        ttl 30
    }}
    forward . 127.0.0.1:{UPSTREAM_PORT} {{
        max_concurrent 1000
    }}
    cache 30
    loadbalance
}}
stub.test:53 {{
    forward . 127.0.0.1:{STUB_PORT}
}}
"""


class Zone:
    """The objects of a seed's namespace, and the names that are worth asking for."""

    def __init__(self, seed):
        self.seed, self.random, self.namespace = seed, random.Random(seed), f"seed-{seed}"
        self.objects, self.addresses = [], []
        self.names = [f"{self.namespace}.svc", f"{self.namespace}.pod", f"none.{self.namespace}.svc", f"none-{seed}.svc",
                      f"10-1-2-3.{self.namespace}.pod", f"fd00--1.{self.namespace}.pod", f"10-1-2-300.{self.namespace}.pod",
                      f"10-1-2-3.none-{seed}.pod", f"example.org.{self.namespace}.svc", f"x{seed}"]
        for index in range(self.random.randint(2, 4)):
            self.add_service(index)

    def address(self, first, last):
        return f"10.{first + self.seed % 500 // 250}.{self.seed % 250 + 1}.{last}"

    def add_service(self, index):
        name = f"service-{index}"
        full = f"{name}.{self.namespace}.svc"
        kind = self.random.choice(["address", "address", "headless", "headless", "headless", "external", "absent"])
        ports = self.random.sample(PORTS, self.random.randint(kind == "address", 3))
        if len(ports) == 1 and self.random.random() < 0.4:
            ports = [("", *ports[0][1:])]
        spec = {"ports": [{"name": name, "port": port, "protocol": protocol} for name, port, protocol in ports]}
        if kind == "external":
            inside = f"service-{self.random.randint(0, 3)}.{self.namespace}.svc.cluster.local"
            outside = f"{self.random.choice(OUTSIDE[:-1])}.of-{index}.{self.namespace}.test"
            spec.update(type="ExternalName", externalName=self.random.choice([inside, outside, outside, outside + ".", "192.0.2.9"]))
        else:
            spec["clusterIP"] = "None" if kind == "headless" else self.address(100, index + 1)
            self.addresses.append(self.address(100, index + 1))
        if kind != "absent":
            self.objects.append({"kind": "Service", "metadata": {"name": name}, "spec": spec})
        self.names += [full] * 6 + [f"_tcp.{full}", f"_none._tcp.{full}", f"a.b.c.{full}"]
        self.names += [f"_{port}._{protocol.lower()}.{full}" for port, _, protocol in ports if port] * 2
        for number in range(self.random.choice([0, 1, 1, 1, 2, 3])):
            self.add_slice(name, number, spec["ports"])

    def add_slice(self, service, number, ports):
        is_ipv6 = self.random.random() < 0.25
        endpoints = []
        for last in self.random.sample(range(1, 200), self.random.choice([0, 1, 2, 3, 3, 5, 12, 40, 100])):
            address = f"fd00:{self.seed % 9999 + 1}:{last}::{self.random.choice(['', '5'])}" if is_ipv6 else self.address(200, last)
            conditions = self.random.choice([{}, {"ready": True}, {"ready": True}, {"ready": False, "serving": True}])
            endpoint = {"addresses": [address], "conditions": conditions}
            if self.random.random() < 0.5:
                endpoint["hostname"] = f"pod-{last % 7}"
            endpoints.append(endpoint)
        for endpoint in endpoints[:3]:
            address = endpoint["addresses"][0]
            label = address.replace(".", "-").replace(":", "-") + "0" * address.endswith(":")
            self.names += [f"{host}.{service}.{self.namespace}.svc" for host in [label, endpoint.get("hostname", label)]]
            self.addresses.append(address)
        labels = {"kubernetes.io/service-name": service}
        self.objects.append({
            "kind": "EndpointSlice", "metadata": {"name": f"{service}-{number}", "labels": labels},
            "addressType": "IPv6" if is_ipv6 else "IPv4", "endpoints": endpoints,
            "ports": self.random.choice([ports, ports, ports, ports[:1], []]),
        })

    def question(self):
        choice = self.random.random()
        if choice < 0.15:
            name, kind = str(dns.reversename.from_address(self.random.choice(self.addresses or ["10.1.1.1"]))), "PTR"
        elif choice < 0.3:
            zone = self.random.choice(["test", "test", "stub.test"])
            name = f"{self.random.choice(OUTSIDE[:-1])}.{self.namespace}.{zone}."
            kind = self.random.choice(["A", "A", "A", "AAAA", "TXT"])
        else:
            domain = self.random.choice(["cluster.local"] * 9 + ["other.local"])
            name, kind = f"{self.random.choice(self.names)}.{domain}.", self.random.choice(TYPES)
        return name, kind

    def questions(self):
        """Each is asked once, since a cache would shorten the TTL of a second answer."""
        found = [self.question() for _ in range(60)]
        if self.seed % 50 == 0:
            found += [(f"lost.{self.namespace}.test.", "A"), (f"host-7.{self.namespace}.wild.test.", "A"),
                      (f"one.{self.namespace}.wild.test.", "A")]
        if self.seed % Names.batch_size == 0:
            found += [("registry.test.", kind) for kind in ["A", "AAAA", "MX"]]
            found += [("registry.stub.test.", "A"), ("1.1.18.198.in-addr.arpa.", "PTR"), ("kubernetes.alias.test.", "A"),
                      ("dns-version.cluster.local.", "TXT"), ("svc.cluster.local.", "A"), ("cluster.local.", "A")]
        return [{
            "name": name.upper() if self.random.random() < 0.1 else name, "type": kind,
            "transport": self.random.choice(["TCP", "UDP", "UDP", 1232, 8192]),
        } for name, kind in dict.fromkeys(found)]


class Upstream:
    """A recursive server whose answers follow from the name's first label. Its addresses end with its own number."""

    def __init__(self, port):
        self.port, self.seen = port, set()

    def answer(self, wire, is_tcp):
        query = dns.message.from_wire(wire)
        response = dns.message.make_response(query, recursion_available=True)
        name, kind = query.question[0].name, dns.rdatatype.to_text(query.question[0].rdtype)
        label = name.to_text().lower().partition(".")[0]
        if label == "lost" and name not in self.seen:
            return self.seen.add(name)
        if label in ["alias", "dangling"]:
            target = f"{'three' if label == 'alias' else 'missing'}.target.test."
            response.answer.append(dns.rrset.from_text(name, 20, "IN", "CNAME", target))
            name, label = target, target.partition(".")[0]
        count = {"one": 1, "three": 3, "many": 60, "short": 1, "lost": 1}.get(label, 0)
        if label in ["failing", "refused"]:
            response.set_rcode(dns.rcode.SERVFAIL if label == "failing" else dns.rcode.REFUSED)
        elif count and kind == "A":
            addresses = [f"198.19.{number}.{self.port % 100}" for number in range(count)]
            response.answer.append(dns.rrset.from_text(name, 2 if label == "short" else 20, "IN", "A", *addresses))
        else:
            response.authority.append(dns.rrset.from_text("test.", 20, "IN", "SOA", "ns.test. mail.test. 1 2 3 4 20"))
            response.set_rcode(dns.rcode.NOERROR if count or label == "empty" else dns.rcode.NXDOMAIN)
        try:
            return response.to_wire(max_size=65535 if is_tcp else max(query.payload, 512), want_shuffle=False)
        except dns.exception.TooBig:
            response.answer = []
            response.flags |= dns.flags.TC
            return response.to_wire()

    @contextlib.contextmanager
    def serving(self):
        upstream = self

        class Datagrams(socketserver.BaseRequestHandler):
            def handle(self):
                if answer := upstream.answer(self.request[0], is_tcp=False):
                    self.request[1].sendto(answer, self.client_address)

        class Streams(socketserver.StreamRequestHandler):
            def handle(self):
                while size := self.rfile.read(2):
                    if answer := upstream.answer(self.rfile.read(int.from_bytes(size)), is_tcp=True):
                        self.wfile.write(len(answer).to_bytes(2) + answer)

        place = ("127.0.0.1", self.port)
        servers = [socketserver.UDPServer(place, Datagrams), socketserver.ThreadingTCPServer(place, Streams)]
        for server in servers:
            server.daemon_threads = True
            threading.Thread(target=server.serve_forever, daemon=True).start()
        yield
        for server in servers:
            server.shutdown()


def query(name, kind, transport):
    """The transport is TCP, UDP, or the size that a client offers by EDNS."""
    extensions = {"use_edns": 0, "payload": transport} if isinstance(transport, int) else {}
    return dns.message.make_query(name, kind, **extensions)


def records(section, has_data=True):
    found = (f"{each.name} {dns.rdatatype.to_text(each.rdtype)}" + f" {data}" * has_data
             for each in section for data in each)
    return ", ".join(sorted(record.lower() for record in found))


def outline(response):
    """What a client makes of a response. One that is truncated has a random part of the records."""
    code = dns.rcode.to_text(response.rcode())
    if response.flags & dns.flags.TC:
        return f"{code} truncated"
    sections = [records(response.answer), records(response.authority, has_data=False), records(response.additional)]
    return f"{code} answer [{sections[0]}] authority [{sections[1]}] additional [{sections[2]}]"


def lifetimes(response):
    records = response.answer + response.authority + response.additional
    found = {f"{dns.rdatatype.to_text(each.rdtype)} {each.ttl}" for each in records}
    return ", ".join(sorted(found))


class Names(Subject):
    """Both servers watch the API server of a Martlet cluster."""

    originals = ["coredns"]

    @classmethod
    def input_of(cls, seed):
        zone = Zone(seed)
        return {"corefile": COREFILE, "namespace": zone.namespace, "objects": zone.objects, "questions": zone.questions()}

    def start(self, programs):
        self.programs = programs
        self.run("quietly $M up $F --detach")
        self.connect()

    def start_server(self):
        if self.is_martlet:
            self.port = MARTLET_PORT
            body = {"metadata": {"name": "coredns"}, "data": {"Corefile": COREFILE}}
            return self.require("POST", "/api/v1/namespaces/kube-system/configmaps", body)
        self.port = COREDNS_PORT
        access = f"pods insecure\n kubeconfig {self.machine.directory}/kubeconfig"
        text = COREFILE.replace(":53 ", f":{self.port} ").replace("pods insecure", access)
        (self.machine.directory / "Corefile").write_text(text)
        self.run(f"{{ '{self.programs}/coredns' -conf $D/Corefile > $D/coredns.log 2>&1 & }}")

    def ask(self, name, kind, transport="TCP"):
        """Returns the response, and whether it came by UDP and has no room for another address record."""
        request = query(name, kind, transport)
        if transport == "TCP":
            return dns.query.tcp(request, "192.0.2.1", timeout=20, port=self.port), False
        # dns.query.udp of dnspython 2.3 does not tell the size of a response.
        with socket.socket(type=socket.SOCK_DGRAM) as link:
            link.settimeout(20)
            link.connect(("192.0.2.1", self.port))
            link.send(request.to_wire())
            wire = link.recv(65535)
        response = dns.message.from_wire(wire)
        if not request.is_response(response):
            raise dns.query.BadResponse
        return response, len(wire) + ADDRESS_RECORD_BYTES_MAX > (512 if transport == "UDP" else transport)

    def knows(self, name):
        with contextlib.suppress(OSError, dns.exception.Timeout):
            return bool(self.ask(name, "A")[0].answer)

    def create(self, namespace, objects):
        self.require("POST", "/api/v1/namespaces", {"metadata": {"name": namespace}})
        for value in objects:
            group = "/api/v1" if value["kind"] == "Service" else "/apis/discovery.k8s.io/v1"
            self.require("POST", f"{group}/namespaces/{namespace}/{value['kind'].lower()}s", value)

    def await_objects(self):
        """Watches deliver in order, so a server that has the last Service and the last slice has all of them."""
        self.create("last", [
            {"kind": "Service", "metadata": {"name": "last"}, "spec": {"clusterIP": "None"}},
            {"kind": "EndpointSlice", "metadata": {"name": "last", "labels": {"kubernetes.io/service-name": "last"}},
             "addressType": "IPv4", "endpoints": [{"addresses": ["10.1.0.1"]}]},
        ])
        self.start_server()
        until(lambda: self.knows("mirror.test.") and self.knows("last.last.svc.cluster.local."), "the name server")

    def answers_to(self, questions):
        found = {}
        for question in questions:
            name, kind, transport = question["name"], question["type"], question["transport"]
            response, is_full = self.ask(name, kind, transport)
            title = f"{name} {kind} by {transport}"
            found[title] = Noted(outline(response), "full" if is_full else "")
            if response.answer and not response.flags & dns.flags.TC:
                found[f"{title}: TTLs"] = lifetimes(response)
            if kind == "A" and len(response.answer) == 1 and 2 <= len(response.answer[0]) <= 3:
                firsts = {self.ask(name, kind, "UDP")[0].answer[0][0] for _ in range(60)}
                found[f"{name} first addresses"] = str(len(firsts))
        return found

    def answers(self, inputs):
        with Upstream(UPSTREAM_PORT).serving(), Upstream(STUB_PORT).serving():
            for value in inputs.values():
                self.create(value["namespace"], value["objects"])
            self.await_objects()
            return {seed: self.answers_to(value["questions"]) for seed, value in inputs.items()}
