"""The judgement of a cluster after a step, and after the remedies that its status has printed."""
import concurrent.futures
import os
import time

import findings
import status
import truth
from cluster import COMMAND_SECONDS, REMOTE_IS_DOWN
from faults import need
from model import Violation
from remedies import Operator
from system import note
from waiting import wait_for

# The time within which a cluster must work or say why not. It begins anew with each remedy.
PATIENCE_SECONDS = int(os.environ.get("PATIENCE", 90))
# Most steps are over by then, and a status costs much more than a check of the workload.
FIRST_STATUS_SECONDS = 3
# A command that runs in the background for longer than this may be waiting for a later step.
BACKGROUND_SECONDS = 15


class Oracle:
    def __init__(self, cluster, evidence):
        self.cluster = cluster
        self.evidence = evidence
        self.outages = []
        # The findings of the last status that the machines do not contradict, and the others with their first times.
        self.findings = []
        self.false_since = {}

    def _works_within(self, seconds):
        def works():
            outages = self.cluster.workload.outages()
            if outages and outages[:1] != self.outages[:1]:
                note(f"  {outages[0].text[:200]}")
            self.outages = outages
            return not outages

        return wait_for(works, seconds)

    def _collect_findings(self):
        known = {(finding.reporter, finding.kind) for finding in self.findings} | set(self.false_since)
        reported, true, false_since = status.collect(self.cluster, self.evidence), [], {}
        for finding in reported:
            key = finding.reporter, finding.kind
            if key not in known:
                note(f"  {finding}")
            if finding.kind == "crashed" and not any(cause in str(finding) for cause in self.cluster.crash_causes):
                raise Violation("crash", finding)
            if truth.is_true(finding, self.cluster):
                true.append(finding)
                continue
            # The machines may have changed since the status has looked at them.
            false_since[key] = self.false_since.get(key, time.monotonic())
            if time.monotonic() - false_since[key] > PATIENCE_SECONDS / 2:
                raise Violation("false finding", "\n".join([str(finding), *self._copies()]))
        self.findings, self.false_since = true, false_since
        for machine in self.cluster.control_planes:
            if machine.is_on:
                self.cluster.backups.audit(machine)

    def _look(self):
        """Asks for the status and tries the workload at once, since both wait for machines that are down. True if it works."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            findings = pool.submit(self._collect_findings)
            works = self._works_within(0)
            findings.result()
        return works

    def _copies(self):
        copies = self.cluster.ledger.copies()
        return [f"{place} has rows up to {max(rows, default=0)}" for place, rows in copies.items()]

    def _violation(self, rule):
        outages = [outage.text for outage in self.outages] or ["the workload works"]
        causes = ", ".join(sorted(" ".join(filter(None, cause)) for cause in self.cluster.causes()))
        reported = [str(finding) for finding in self.findings] or ["all is well"]
        return Violation(rule, "\n".join([*outages, f"the causes are: {causes}", *reported, *self._copies()]))

    def _explanations(self):
        """The finding that explains each outage, or None in its place."""
        cluster = self.cluster
        causes = cluster.causes()
        return [findings.explanation(each, self.findings, causes, cluster.damaged_files) for each in self.outages]

    def check(self):
        """Waits until the workload works, or a status names a cause for each part that does not."""
        cluster = self.cluster
        if not cluster.background.wait(BACKGROUND_SECONDS):
            return note("  a command is still running")
        cluster.workload.begin_round()
        cluster.await_starts(FIRST_STATUS_SECONDS)
        deadline = time.monotonic() + PATIENCE_SECONDS
        works = not cluster.causes() and self._works_within(FIRST_STATUS_SECONDS)
        while not works and not self._look():
            if not any(machine.is_awake and machine.is_control_plane for machine in cluster.expected_machines):
                return note("  no control plane can be asked")
            if all(explanations := self._explanations()):
                names = {f"{finding.kind} on {finding.reporter}" for finding in explanations}
                return note(f"  explained by {', '.join(sorted(names))}")
            if time.monotonic() > deadline:
                raise self._violation("unexplained" if self.findings else "false all is well")
            works = self._works_within(FIRST_STATUS_SECONDS)
        # These causes are over, and must not excuse what happens later.
        cluster.marks -= {(cause, each) for cause in ["stop", "left-behind"] for each in cluster.expected_machines}
        return note("  the workload works")

    def _is_healed(self, open_findings):
        cluster = self.cluster
        if cluster.has_unfinished_work or self.false_since:
            return False
        if not cluster.ledger.rows.has_expired or cluster.ledger.copies():
            return not self.outages and not open_findings
        # A restore may bind a volume whose data have rightly been erased before. A status can only say so.
        is_only_volume = all(outage.is_of_volume for outage in self.outages) and all(self._explanations())
        return is_only_volume and all(finding.kind in {"volumeMissing", "podStuck"} for finding in open_findings)

    def heal(self):
        """Follows remedies until the workload works, and no status finds anything."""
        cluster, operator = self.cluster, Operator(self.cluster)
        cluster.background.wait(2 * COMMAND_SECONDS)
        cluster.workload.begin_round()
        deadline, has_acted = time.monotonic() + PATIENCE_SECONDS, True
        while True:
            if has_acted:
                cluster.await_starts(2 * FIRST_STATUS_SECONDS)
            works = self._look()
            # A status rightly tells of a crash for an hour, and there is nothing to fix.
            open_findings = [finding for finding in self.findings if finding.kind != "crashed"]
            if self._is_healed(open_findings):
                break
            current = {api.machine for api in cluster.workload.servers()}
            without_store = cluster.without_store(open_findings)
            if current and current <= without_store:
                cluster.workload.fall_back()
            has_acted = operator.act_unprompted() or operator.act(open_findings, without_store)
            if not has_acted and not operator.offered_before:
                has_acted = operator.repeat_unfinished()
            if has_acted:
                deadline = time.monotonic() + PATIENCE_SECONDS
            elif time.monotonic() > deadline:
                raise self._violation("not healed" if open_findings else "false all is well")
            elif works or operator.offered_before:
                time.sleep(1)
            else:
                self._works_within(FIRST_STATUS_SECONDS)
        cluster.workload.settle()
        # A damaged file may not matter before the next start.
        cluster.marks = {(cause, machine) for cause, machine in cluster.marks if cause == "damage"}
        note("  healed")

    def check_failing_backup_command(self):
        """This fault leaves the workload alone, so only a status can show it. It ends by itself."""
        def is_reported():
            self._collect_findings()
            return any(finding.kind == "backupCommandFailed" for finding in self.findings)

        machine = self.cluster.machines[0]
        need(self.cluster.shape.backups == "scheduled", "there are no scheduled backups")
        need(machine.is_member and not self.cluster.causes(), "something else is wrong")
        machine.file(REMOTE_IS_DOWN).touch()
        if not wait_for(lambda: is_reported() or time.sleep(2), PATIENCE_SECONDS):
            raise self._violation("unexplained" if self.findings else "false all is well")
        machine.file(REMOTE_IS_DOWN).unlink()
