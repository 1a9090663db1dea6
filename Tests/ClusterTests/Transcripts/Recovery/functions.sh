# shellcheck shell=bash

# said COMMAND: prints what a command says beside its steps and its log, and returns its status.
said() {
    "$@" 2>&1 | grep -E '^(The|This|Warning|Error|Nothing|/)'
    return ${PIPESTATUS[0]}
}

# fake_martlet VERSION: writes the program `fake`, which can only say that it has this version of Kubernetes.
# Its start fails, and leaves a child behind.
fake_martlet() {
    printf '#!/bin/sh\n[ "$1" != up ] || sleep 600 &\necho "martlet 9 (Kubernetes %s, data format %s)"\n' $1 ${2:-99} > fake && chmod +x fake
}

# with_busybox COMMAND: runs a command as on a machine whose tar and find are those of BusyBox.
with_busybox() {
    local name status
    for name in tar find; do mount --bind "$(command -v busybox)" /usr/bin/$name || return; done
    "$@"
    status=$?
    umount --lazy /usr/bin/{tar,find} && return $status
}
