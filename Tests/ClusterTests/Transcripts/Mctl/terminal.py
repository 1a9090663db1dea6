"""Plays a user at a terminal, whose size changes while a command runs, and compares its settings at the end.

Usage: terminal.py exec|attach PROGRAM
"""
import fcntl, os, pty, re, signal, struct, subprocess, sys, termios
what, program = sys.argv[1:3]
master, slave = pty.openpty()
def size(rows, columns): fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))
size(40, 100)
before = termios.tcgetattr(slave)
script = "while read x; do [ $x = size ] && stty size; [ $x = end ] && exit 3; done"
arguments = {"exec": ["exec", "-it", "pod", "--", "sh", "-c", script],
    "attach": ["attach", "-it", "two", "-c", "a"]}[what]
def lead(): os.setsid(); fcntl.ioctl(0, termios.TIOCSCTTY, 0)
child = subprocess.Popen([program] + arguments, stdin=slave, stdout=slave, stderr=slave, preexec_fn=lead)
seen = ""
def read(): return os.read(master, 1000).decode().replace("\r", "")
def until(text):
    global seen
    while text not in seen: seen += read()
    kept, _, seen = seen.partition(text)
    for line in kept.split("\n"):
        # What was typed comes back, and a shell may show it anew.
        if line and line not in ["size", "typed", "end"]: print(line)
    print(text)
def ask(wanted):
    # A size travels beside the input: ask until it is there, once an answer. Of none busybox says that its
    # standard input is wrong.
    answer = None
    while not answer or answer[1] != wanted:
        os.write(master, b"size\r")
        seen = ""
        while not (answer := re.search("([0-9]+ [0-9]+|standard input)\n", seen)): seen += read()
    print(answer[1], flush=True)
if what == "exec":
    ask("40 100")
    print("raw" if not termios.tcgetattr(slave)[3] & termios.ICANON else "lines")
    size(50, 120)
    os.kill(child.pid, signal.SIGWINCH)
    ask("50 120")
    os.write(master, b"end\r")
    while "exit code 3" not in seen: seen += read()
    print(re.search("command terminated.*", seen)[0])
else:
    while "passed through the command prompt.\n" not in seen: seen += read()
    seen = seen.partition("\n")[2]
    until("If you don't see a command prompt, try pressing enter.")
    os.write(master, b"typed\r")
    while "got typed" not in seen: seen += read()
    print("got typed")
    os.write(master, b"\rend\r")
    while not re.search("Session ended.*\n", seen): seen += read()
    print(re.search("Session ended.*", seen)[0])
print("status", child.wait())
print("as before" if termios.tcgetattr(slave) == before else "changed")
