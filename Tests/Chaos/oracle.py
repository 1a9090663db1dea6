"""The judgement of a cluster after a step, and after the remedies that its status has printed."""
import concurrent.futures
import os
import time

import findings
import status
from cluster import REMOTE_IS_DOWN
from faults import need
from model import Violation
from remedies import Operator
from system import note, wait_for

# The time within which a cluster must work or say why not. It begins anew with each remedy.
PATIENCE_SECONDS = int(os.environ.get("PATIENCE", 90))
# Most steps are over by then, and a survey costs much more than a trial of the workload.
FIRST_SURVEY_SECONDS = 3


class Oracle:
    def __init__(self, cluster, evidence):
        self.cluster = cluster
        self.evidence = evidence
        self.problem = None
        self.findings = []

    def _works_within(self, seconds):
        def works():
            problem = self.cluster.workload.problem()
            if problem and problem != self.problem:
                note(f"  {problem[:200]}")
            self.problem = problem
            return not problem

        return wait_for(works, seconds)

    def _survey(self):
        known = {(finding.reporter, finding.kind) for finding in self.findings}
        self.findings = status.survey(self.cluster, self.evidence)
        for finding in self.findings:
            if (finding.reporter, finding.kind) not in known:
                note(f"  {finding}")
            if finding.kind == "crashed" and not any(cause in str(finding) for cause in self.cluster.crash_causes):
                raise Violation("crash", finding)
        for machine in self.cluster.control_planes:
            if machine.is_on:
                self.cluster.backups.audit(machine)

    def _look(self):
        """Surveys and tries the workload at once, since both wait for machines that are down. True if it works."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            survey = pool.submit(self._survey)
            works = self._works_within(0)
            survey.result()
        return works

    def _violation(self, rule):
        lines = [self.problem or "the workload works", f"the causes are: {', '.join(sorted(self.cluster.causes()))}"]
        return Violation(rule, "\n".join([*lines, *(map(str, self.findings) if self.findings else ["all is well"])]))

    def check(self):
        """Waits until the workload works, or a status names a cause."""
        cluster = self.cluster
        cluster.workload.begin_round()
        cluster.await_starts(FIRST_SURVEY_SECONDS)
        deadline = time.monotonic() + PATIENCE_SECONDS
        works = not cluster.causes() and self._works_within(FIRST_SURVEY_SECONDS)
        while not works and not self._look():
            if not any(machine.is_awake and machine.is_control_plane for machine in cluster.expected_machines):
                return note("  no control plane can be asked")
            if explanations := findings.explaining(self.findings, cluster.causes(), cluster.damaged_files):
                return note(f"  explained by {explanations[0].kind} on {explanations[0].reporter}")
            if time.monotonic() > deadline:
                raise self._violation("unexplained" if self.findings else "false all is well")
            works = self._works_within(FIRST_SURVEY_SECONDS)
        return note("  the workload works")

    def heal(self):
        """Follows remedies until the workload works, and no status finds anything."""
        cluster, operator = self.cluster, Operator(self.cluster)
        cluster.workload.begin_round()
        deadline, has_acted = time.monotonic() + PATIENCE_SECONDS, True
        while True:
            if has_acted:
                cluster.await_starts(2 * FIRST_SURVEY_SECONDS)
            works = self._look()
            # A status rightly tells of a crash for an hour, and there is nothing to mend.
            open_findings = [finding for finding in self.findings if finding.kind != "crashed"]
            if works and not open_findings and not cluster.has_unfinished_work:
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
                self._works_within(FIRST_SURVEY_SECONDS)
        cluster.workload.settle()
        # A damaged file may not matter before the next start.
        cluster.marks = {(cause, machine) for cause, machine in cluster.marks if cause == "damage"}
        note("  healed")

    def check_failing_backup_command(self):
        """This fault leaves the workload alone, so only a status can show it. It ends by itself."""
        def is_reported():
            self._survey()
            return findings.explaining(self.findings, ["fail-backup-command"])

        machine = self.cluster.machines[0]
        need(self.cluster.shape.backups == "scheduled", "there are no scheduled backups")
        need(machine.is_member and not self.cluster.causes(), "something else is wrong")
        machine.file(REMOTE_IS_DOWN).touch()
        if not wait_for(lambda: is_reported() or time.sleep(2), PATIENCE_SECONDS):
            raise self._violation("unexplained" if self.findings else "false all is well")
        machine.file(REMOTE_IS_DOWN).unlink()
