#!/usr/bin/env python3
"""Prints the functions that a cluster runs while it starts, idles and runs a sample, in the order of their first call.

The linker puts these side by side (`make bench NAME=hot-symbols`). The kernel maps code in runs of 64 KiB or more, so that
scattered over the program they would keep nearly all of it in memory. Each function gets a breakpoint that is hit once.

Usage, as root on x86-64: hot-symbols.py MARTLET
"""
import ctypes
import os
import shutil
import signal
import subprocess
import sys
import tempfile

# Everything periodic has had a turn by then.
IDLE_SECONDS = 70
# ptrace(2), with threads and children followed; a child until it becomes another program.
TRACEME, PEEKUSER, POKEUSER, CONT, DETACH, SETOPTIONS = 0, 3, 6, 7, 17, 0x4200
FOLLOW_ALL, EVENT_EXEC, WAIT_ALL, RIP_OFFSET, BREAKPOINT = 0x1E, 4, 0x40000000, 16 * 8, b"\xcc"

ptrace = ctypes.CDLL(None).ptrace
ptrace.argtypes, ptrace.restype = [ctypes.c_long] * 4, ctypes.c_long


def functions(program):
    """The names of functions by address."""
    names = {}
    for line in subprocess.check_output(["readelf", "--syms", "--wide", program], text=True).splitlines():
        fields = line.split()
        if len(fields) == 8 and fields[3] == "FUNC" and fields[6] != "UND" and fields[2] != "0":
            names.setdefault(int(fields[1], 16), fields[7])
    return names


def trace(pid, names):
    """Runs a process that has just been started to its end; returns the names of the functions that it called."""
    os.waitpid(pid, 0)
    ptrace(SETOPTIONS, pid, 0, FOLLOW_ALL)
    with open(f"/proc/{pid}/maps") as maps:
        base = int(maps.readline().split("-")[0], 16)
    memory = os.open(f"/proc/{pid}/mem", os.O_RDWR)
    original = {address: os.pread(memory, 1, base + address) for address in names}
    for address in names:
        os.pwrite(memory, BREAKPOINT, base + address)
    called = {}
    ptrace(CONT, pid, 0, 0)
    while True:
        thread, status = os.waitpid(-1, WAIT_ALL)
        if not os.WIFSTOPPED(status):
            if thread == pid:
                return list(called)
            continue
        event, number = status >> 16, os.WSTOPSIG(status)
        address = ptrace(PEEKUSER, thread, RIP_OFFSET, 0) - 1 - base
        if number == signal.SIGTRAP and not event and address in names:
            called[names[address]] = None
            with open(f"/proc/{thread}/mem", "r+b", buffering=0) as own:
                os.pwrite(own.fileno(), original[address], base + address)
            ptrace(POKEUSER, thread, RIP_OFFSET, base + address)
        is_ours = number in (signal.SIGTRAP, signal.SIGSTOP)
        ptrace(DETACH if event == EVENT_EXEC else CONT, thread, 0, 0 if is_ours else number)


def main():
    if os.uname().machine != "x86_64":
        sys.exit("breakpoints are set for x86-64 only; its list serves other processors, too")
    if os.getpid() != 1:
        apart = ["unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"]
        os.execvp(apart[0], apart + [sys.executable] + sys.argv)
    program, directory = os.path.realpath(sys.argv[1]), tempfile.mkdtemp()
    flags = [f"--data-dir={directory}/data", f"--state-dir={directory}/state", f"--kubeconfig={directory}/kubeconfig"]
    names = functions(program)
    network = """ip link set lo up && ip link add up0 type veth peer name up1 && ip link set up1 up
        ip address add 192.0.2.1/24 dev up0 && ip link set up0 up && ip route add default via 192.0.2.2"""
    subprocess.run(network, shell=True, check=True)
    cluster = subprocess.Popen(
        [program, "up"] + flags, stdout=sys.stderr, preexec_fn=lambda: ptrace(TRACEME, 0, 0, 0)
    )
    # `up` finds the cluster running, and adds the sample.
    user = f'sleep {IDLE_SECONDS}; "$0" up --detach --sample "$@" && touch {directory}/ran; kill {cluster.pid}'
    subprocess.Popen(["bash", "-c", user, program] + flags, stdout=sys.stderr)
    try:
        called = trace(cluster.pid, names)
        if not os.path.exists(f"{directory}/ran"):
            sys.exit("the sample did not run")
    finally:
        subprocess.run([program, "reset", "--force"] + flags, stdout=sys.stderr)
        shutil.rmtree(directory)
    print("# Made by `make bench NAME=hot-symbols`. Names that are missing or stale cost memory, and nothing else.")
    print("\n".join(called))


main()
