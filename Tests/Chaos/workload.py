"""The clients of the workload, and the check of whether it works."""
import contextlib
import itertools
import re
import threading
import time

import network
import objects
from api import API, Unavailable, fetch
from findings import Outage
from model import Violation, Writes
from system import processes
from waiting import wait_for
from watcher import Watcher

WRITE_INTERVAL_SECONDS = 0.25
# A control plane that a restore or a recovery has left behind may take this long to notice, once it can.
STAND_DOWN_SECONDS = 15


def numbers(names):
    return frozenset(int(name.removeprefix("write-")) for name in names if name.startswith("write-"))


class Workload:
    def __init__(self, cluster):
        self.cluster = cluster
        self.writes = Writes()
        self.apis = {machine: API(machine) for machine in cluster.control_planes}
        # Whoever holds this lock is the only one who writes, audits or changes the model.
        self.lock = threading.RLock()
        # The number of restores and recoveries that are running.
        self.rewrites = 0
        self.violation = None
        self.watcher = None
        self.round = 0
        self.is_round_published = False
        # The control planes that are left behind, each with the number of the last write before that.
        self.superseded = {}
        self.first_rivalry = {}

    def create(self):
        api = self.apis[self.cluster.machines[0]]
        for path, item in objects.all_objects():
            api.request("POST", path, item)
        self.watcher = Watcher(objects.WRITES, self.servers)
        threading.Thread(target=self._keep_writing, daemon=True).start()

    def servers(self):
        """The API servers that may be asked, since they are of the cluster as it is now."""
        return [api for machine, api in self.apis.items()
                if machine.is_awake and machine.is_member and machine not in self.superseded]

    def request(self, method, path, body=None):
        """Asks one server after the other."""
        error = Unavailable("no control plane is up")
        for api in self.servers():
            try:
                return api.request(method, path, body)
            except Unavailable as failure:
                error = failure
        raise error

    def working_control_plane(self, besides):
        for api in (api for api in self.servers() if api.machine is not besides):
            with contextlib.suppress(Unavailable):
                api.request("GET", objects.PROBE)
                return api.machine
        return None

    # Writes

    @contextlib.contextmanager
    def rewriting(self):
        """No client writes meanwhile, since it could not know to which history its write belongs."""
        with self.lock:
            self.rewrites += 1
        try:
            yield
        finally:
            with self.lock:
                self.rewrites -= 1

    def write(self, api):
        with self.lock:
            if self.rewrites:
                raise Unavailable("the store is being replaced")
            if api not in self.servers():
                raise Unavailable(f"{api.machine} is not up")
            number = self.writes.begin()
            answer = api.request("POST", objects.WRITES, {"metadata": {"name": objects.write_name(number)}})
            self.writes.acknowledge(number, api.machine.name, int(answer["metadata"]["resourceVersion"]))

    def _keep_writing(self):
        """Writes while the faults happen. A server that has failed is spared for a while, as it may block the lock."""
        spared_until = {}
        for turn in itertools.count():
            time.sleep(WRITE_INTERVAL_SECONDS)
            targets = [target for target in self.servers() if spared_until.get(target, 0) < time.monotonic()]
            if not targets:
                continue
            target, start = targets[turn % len(targets)], time.monotonic()
            try:
                self.write(target)
            except Unavailable:
                spared_until[target] = time.monotonic() + 4 * (time.monotonic() - start)
            except Violation as violation:
                self.violation = violation
                return

    # Checks

    def begin_round(self):
        self.round += 1
        self.is_round_published = False

    def outages(self):
        """Returns all that does not work. Raises a Violation for what must not happen even for a moment."""
        def passes(check, machines=(), is_of_volume=False):
            try:
                check()
            except Unavailable as error:
                names = frozenset(each.name for each in [*self.apis, *machines])
                outages.append(Outage(str(error), names, is_of_volume))
                return False
            return True

        if self.violation:
            raise self.violation
        machines, ledger = self.cluster.expected_machines, self.cluster.ledger
        outages = [
            Outage(f"{machine} is down", frozenset(each.name for each in [*self.apis, machine]))
            for machine in machines if not machine.is_awake
        ]
        # These checks also audit, so each is made whatever the others find.
        with self.lock:
            for machine in list(self.superseded):
                passes(lambda: self._try_superseded(machine))
            has_store = passes(self._try_store)
        passes(ledger.try_pod, ledger.places, is_of_volume=True)
        if has_store:
            for machine in (each for each in machines if each.is_awake):
                if passes(lambda: self._try_node(machine), [machine]) and ledger.is_serving:
                    passes(lambda: ledger.ask(machine), [machine, ledger.machine])
            passes(self._try_virtual_ip)
        return outages

    def _list(self, api):
        return numbers(item["metadata"]["name"] for item in api.request("GET", objects.WRITES)["items"])

    def _try_store(self):
        failure, lists, listed_up_to = None, [], self.writes.count
        expected = [api for api in self.servers() if api.machine in self.cluster.expected_machines]
        for api in expected:
            try:
                lists.append(self._list(api))
                self.writes.audit(api.machine.name, lists[-1])
            except Unavailable as error:
                failure = error
        if failure or not lists:
            raise failure or Unavailable("no control plane is up")
        if len(set(lists)) > 1:
            raise Unavailable("the control planes list different objects")
        if not self.is_round_published:
            self.request("PATCH", objects.PROBE, {"spec": {"template": objects.probe_template(self.round)}})
            self.is_round_published = True
        for api in expected:
            self.write(api)
        wait_for(lambda: not self._missed_by_watcher(lists[0], listed_up_to), 0.5)
        if missed := self._missed_by_watcher(lists[0], listed_up_to):
            raise Unavailable(f"the watcher is wrong about {objects.write_name(min(missed))}")
        if self.request("GET", "/api/v1/namespaces/default/secrets/secret")["data"] != {"word": "bWFydGxldA=="}:
            raise Violation("lost write", "the Secret has changed")

    def _missed_by_watcher(self, listed, last):
        return {number for number in numbers(self.watcher.names) ^ listed if number <= last}

    def settle(self):
        """Ends the doubt about an interrupted restore or recovery. Call it when the workload works."""
        with self.lock, contextlib.suppress(Unavailable):
            if not self.writes.is_decided:
                seen = self._list(self.servers()[0])
                self.writes.audit(self.servers()[0].machine.name, seen)
                self.writes.decide(seen)

    def supersede(self, successor):
        """Notes that a restore or a recovery has made one control plane the whole cluster."""
        self.superseded = {each: self.writes.count for each in self.apis if each is not successor and each.is_member}
        self.first_rivalry = {}

    def fall_back(self):
        """Takes a former store that still serves for the cluster's. Call it if the newer one is lost for good."""
        with self.lock:
            for machine in [each for each in self.superseded if each.is_awake]:
                with contextlib.suppress(Unavailable):
                    self._list(self.apis[machine])
                    self.superseded = {}
                    self.writes.fall_back(machine.name)
                    return self.begin_round()
        return None

    def _try_superseded(self, machine):
        successors = [api.machine for api in self.servers() if api.machine.runs("martlet-api")]
        # Machines whose clocks differ may take each other's certificates for invalid.
        reachable = [
            each for each in successors if not each.is_partitioned and each.clock_offset == machine.clock_offset
        ]
        if not machine.is_awake or machine.is_partitioned or not reachable:
            self.first_rivalry.pop(machine, None)
        if not machine.is_member or machine.is_lost:
            return
        if not machine.is_awake:
            raise Unavailable(f"{machine} is down")
        # Since then, numbered writes have gone only to the successor's cluster.
        if max(self._list(self.apis[machine]), default=0) > self.superseded[machine]:
            del self.superseded[machine]
            return
        self.apis[machine].request("POST", objects.JUNK, {"metadata": {"generateName": "rival-"}})
        if time.monotonic() - self.first_rivalry.setdefault(machine, time.monotonic()) > STAND_DOWN_SECONDS:
            raise Violation("two clusters", f"{machine} takes writes, although it can reach {reachable[0]}")
        raise Unavailable(f"{machine} serves the former cluster")

    def _try_node(self, machine):
        if (shown := fetch(machine.address, objects.PROBE_PORT, "/").strip()) != str(self.round):
            raise Unavailable(f"{machine} serves the round {shown} instead of {self.round}")
        commands = processes("cmdline")
        running = set(re.findall(r"/round-(\d+)", " ".join(commands.get(pid, "") for pid in machine.pids())))
        if forgotten := running - {str(self.round)}:
            raise Unavailable(f"{machine} still runs the pod of round {min(forgotten)}")

    def _try_virtual_ip(self):
        if len(self.apis) > 1:
            holders = [machine.name for machine in self.apis if machine.is_on and machine.holds_virtual_ip()]
            if len(holders) != 1:
                raise Unavailable(f"the virtual IP is held by {' and '.join(holders) or 'nobody'}")
            self.servers()[0].request_at(network.VIRTUAL_IP, objects.PROBE)
