# shellcheck shell=bash

# said COMMAND: prints what a command says beside its steps and its log, and returns its status.
said() {
    "$@" 2>&1 | grep -E '^(The|This|Warning|Error|Nothing|/)'
    return ${PIPESTATUS[0]}
}

# fake_martlet VERSION: writes the program `fake`, which can only say that it has this version of Kubernetes.
fake_martlet() { printf '#!/bin/sh\necho "martlet 9 (Kubernetes %s)"\n' $1 > fake && chmod +x fake; }

# move_machine: gives the machine another address, as a replacement would have.
move_machine() { ip address flush up0 && ip address add 192.0.2.9/24 dev up0; }
