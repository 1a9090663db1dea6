#!/bin/bash
# With the pax option hdrcharset=BINARY, libarchive 3.6.2 (Debian 12's bsdtar) writes a file with holes under a
# shortened name if its path does not fit into a ustar header. The pax header has the whole path in `path`, but the
# shortened one in `GNU.sparse.name`, which both bsdtar and GNU tar prefer. Nothing warns, and of two such files one
# replaces the other. Files without holes keep their names. So do all files without that option.
#
# Output seen:
#     bsdtar 3.6.2
#     written: 121 121 121
#     without the option: 121 121 121
#     bsdtar lists: 121 98 98
#     GNU tar lists: 121 98 98
#     extracted: 121 98
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
apt-get download -qq 'libarchive13=3.6.2*' 'libarchive-tools=3.6.2*' 2> /dev/null
for package in *.deb; do dpkg-deb -x "$package" root; done
bsdtar() { LD_LIBRARY_PATH=$(echo "$directory"/root/usr/lib/*-linux-gnu) "$directory/root/usr/bin/bsdtar" "$@"; }
lengths() { awk '{ print length }' | sort -rn | xargs; }

mkdir in out
stem=$(printf 'n%.0s' {1..120})
for end in a b c; do echo "$end" > "in/$stem$end"; done
truncate -s 10M "in/${stem}a" "in/${stem}b"
bsdtar --format pax -cf plain.tar -C in "$stem"{a,b,c}
bsdtar --format pax --options hdrcharset=BINARY -cf archive.tar -C in "$stem"{a,b,c}
bsdtar -xf archive.tar -C out
seen="$(bsdtar --version | cut -d ' ' -f 1,2)
written: $(find in -type f -printf '%f\n' | lengths)
without the option: $(bsdtar -tf plain.tar | lengths)
bsdtar lists: $(bsdtar -tf archive.tar | lengths)
GNU tar lists: $(tar -tf archive.tar | lengths)
extracted: $(find out -type f -printf '%f\n' | lengths)"
echo "$seen"
[ "$seen" = 'bsdtar 3.6.2
written: 121 121 121
without the option: 121 121 121
bsdtar lists: 121 98 98
GNU tar lists: 121 98 98
extracted: 121 98' ]
