#!/bin/bash
# `make bench NAME=tls`: a node's idle memory, and the API server's CPU time for a new TLS connection and a webhook call.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
up --detach
sleep 15
report "idle node" "anonymous memory (MiB)" $(memory_of_all)
cd $D && python3 $here/tls.py
