"""Prints the statistics of HAProxy's current worker. The argument is the master's socket."""
import socket
import sys

master = socket.socket(socket.AF_UNIX)
master.connect(sys.argv[1])
master.sendall(b"@1 show stat; quit\n")
print(master.makefile().read())
