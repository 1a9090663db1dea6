# shellcheck shell=bash
mctl() { timeout 150 $MCTL "$@" 2>&1; }
# mend ARGUMENTS: runs the commands that `why` suggests, with the blanks filled in.
mend() { eval "$(mctl why "$@" | sed -n "s,=IMAGE,=$IMAGE,; s/KEY=VALUE/app=hello/; s/^ *Fix: //p")" >/dev/null || echo "the fix of $* fails"; }
IMAGE=martlet.local/hello:1
