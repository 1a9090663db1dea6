"""The comparison of a finding with what is really there."""
import re

from system import processes

OPERATION = re.compile(r"martlet\0.*(restore|recover|upgrade|move-store|rotate|stop|join)")


def is_true(finding, cluster):
    """False if the machines contradict a finding. For the kinds that they cannot, only its fit to a fault counts."""
    machine, ledger = cluster.by_name[finding.reporter], cluster.ledger
    subjects = [each for each in cluster.machines if each.name in finding.subjects]
    marks = {cause for cause, _ in cluster.marks}
    may_lack_files = bool(marks & {"damage", "unfinished"}) or any(each.lacks_own_disk for each in cluster.machines)
    facts = {
        "stopped": lambda: not machine.runs("martlet", "martlet-node"),
        "diskFull": lambda: any(disk.is_full for disk in machine.disks),
        "diskHung": lambda: any(disk.is_hung for disk in machine.disks),
        "diskMissing": lambda: may_lack_files,
        "storeMissing": lambda: may_lack_files,
        "storeDamaged": lambda: may_lack_files,
        "storeFull": lambda: cluster.has_junk or any(disk.is_full for each in cluster.machines for disk in each.disks),
        "clockWrong": lambda: cluster.has_own_clocks,
        "operationRunning": lambda: any(OPERATION.search(processes("cmdline").get(pid, "")) for pid in machine.pids()),
        "operationUnfinished": lambda: "unfinished" in marks or cluster.unfinished,
        "volumeMissing": lambda: not ledger.has_newest_rows(subjects),
        "volumeOutdated": lambda: not ledger.is_serving or len(ledger.copies()) > 1,
        "volumeWaiting": lambda: not ledger.is_serving,
        "volumeStray": lambda: not ledger.is_serving and ledger.copies(subjects),
    }
    return finding.kind not in facts or bool(facts[finding.kind]())
