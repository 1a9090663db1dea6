#!/bin/bash
# Makes another version of a martlet for the tests of upgrades, or tells which version a file is.
# Usage: another-program.sh PROGRAM COPY [MARK]   copies it, with a mark of up to 7 bytes
#        another-program.sh PROGRAM               prints its mark
# A released program ends with its bundle, and is damaged if anything follows that, or if it is stripped. So the mark is
# in the padding of the ELF header, which has no meaning.
set -euo pipefail
if [ $# = 1 ]; then
    head -c 16 "$1" | tail -c 7 | tr -d '\0'
    exit
fi
# Most of a debug build is symbols, which would only make copies and uploads slow.
if [[ $(tail -c 128 "$1" | tr -d '\0') = 'martlet-files '* ]]; then cp "$1" "$2"; else strip -o "$2" "$1"; fi
printf %s "${3:-}" | dd of="$2" bs=7 count=1 seek=9 oflag=seek_bytes conv=notrunc,sync status=none
