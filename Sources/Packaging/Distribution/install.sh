#!/bin/sh
set -eu
usage='Usage: install.sh [FLAG...]
Downloads Martlet, and verifies it. As root, it then runs "martlet install" with the flags. For anybody else, it puts the
program into ~/.local/bin. MARTLET_URL names a mirror of the release, or a directory that has its files.'

# `make dist` fills these in.
release_url='@URL@'
amd64_checksum='@AMD64@'
arm64_checksum='@ARM64@'

fail() {
    echo "Error: $*. Nothing was installed." >&2
    exit 1
}

has() { command -v "$1" > /dev/null; }

choose_download() {
    checksum=
    case $(uname -sm) in
        'Linux x86_64') name=martlet-linux-amd64.xz checksum=$amd64_checksum ;;
        'Linux aarch64' | 'Linux arm64') name=martlet-linux-arm64.xz checksum=$arm64_checksum ;;
    esac
    [ -n "$checksum" ] || fail "this release has no program for $(uname -sm): on macOS and Windows, use the container image"
    [ -n "${MARTLET_URL:=$release_url}" ] || fail "this script has no address: set MARTLET_URL to that of the release's files"
    url=${MARTLET_URL%/}/$name
}

fetch() {
    if [ -d "$MARTLET_URL" ]; then cp "$url" "$1"
    elif has curl; then curl -fsSL --retry 3 -o "$1" "$url"
    elif has wget; then wget -q -O "$1" "$url"
    else fail "neither curl nor wget is installed: install one of them"
    fi
}

download() {
    has xzcat || fail "xzcat is not installed: install the package xz, or xz-utils"
    echo "Downloading $url"
    fetch "$work/$name" || fail "the download has failed: check the address, the network and the free space in ${work%/*}, and try again"
    [ "$(sha256sum < "$work/$name")" = "$checksum  -" ] ||
        fail "the download is incomplete or was changed, since it has the wrong checksum: try again"
    xzcat "$work/$name" > "$work/martlet" || fail "the program cannot be unpacked: free 400 MB in ${work%/*}"
    chmod 755 "$work/martlet"
    rm "$work/$name"
}

main() {
    case ${1:-} in -h | --help) echo "$usage" && return ;; esac
    choose_download
    # /tmp may be in memory, or forbid programs.
    if [ "$(id -u)" = 0 ]; then place=/usr/local; else place=$HOME/.local/bin; fi
    [ "$place" = /usr/local ] || [ $# = 0 ] || fail "only root can set up the service: try sudo, or leave out $*"
    work=$(mkdir -p "$place" && mktemp -d "$place/.martlet.XXXXXX") || fail "$place cannot be written to: mount it writable"
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    download
    if [ "$place" = /usr/local ]; then
        "$work/martlet" install "$@"
    else
        mv "$work/martlet" "$place/martlet"
        ln -sf martlet "$place/mctl"
        echo "Installed $place/martlet. To start a cluster without root: $place/martlet up --detach"
    fi
}

# In braces, this runs only if the script has arrived whole.
{ main "$@"; }
