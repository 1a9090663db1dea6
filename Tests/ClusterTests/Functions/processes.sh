# shellcheck shell=bash
# Functions for tests that disturb the processes of the cluster in $D/data.

# node_processes: prints the IDs of the supervisor and of the processes that it has forked.
node_processes() { pgrep -f "up --data-dir $D/"; }

# signal_node SIGNAL: sends a signal to the supervisor, and waits until all of the node's processes have ended.
signal_node() { kill -$1 $(< $D/state/martlet.pid) && flock --timeout $PATIENCE $D/state/martlet.pid true; }
