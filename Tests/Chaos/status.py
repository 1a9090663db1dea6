"""Collects `martlet status` from all machines that an operator can log in to."""
import concurrent.futures
import json

from findings import Finding

# The command gives each server four seconds.
STATUS_SECONDS = 30


def ask(machine, evidence):
    terminal = machine.terminal("martlet status -o json")
    if not terminal.wait(STATUS_SECONDS):
        terminal.kill()
        return [silence(machine, f"it has not ended after {STATUS_SECONDS} s")]
    (evidence / f"{machine}.status.json").write_text(terminal.output)
    try:
        status, _ = json.JSONDecoder().raw_decode(terminal.output, terminal.output.index("{"))
        findings = [Finding(machine.name, fields) for fields in status["attention"]]
    except (ValueError, KeyError):
        return [silence(machine, terminal.output.strip())]
    if bool(findings) == terminal.has_succeeded:
        return [silence(machine, f"it exits with {terminal.process.returncode} for {len(findings)} findings")]
    return findings


def silence(machine, cause):
    """Stands for a status that cannot be used. It explains nothing and has no remedy, but it is not "all is well"."""
    return Finding(machine.name, {"kind": "noStatus", "what": "`martlet status` has failed", "cause": cause})


def collect(cluster, evidence):
    machines = [machine for machine in cluster.expected_machines if machine.is_awake]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return [finding for findings in pool.map(lambda each: ask(each, evidence), machines) for finding in findings]
