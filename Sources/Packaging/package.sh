#!/bin/bash
# Makes a Debian package and an archive for /usr/local from a release build: `make package`.
# Usage: package.sh PROGRAMS OUTPUT DEPENDENCY...
set -euo pipefail
umask 022
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")") programs=$(realpath "$1") output=$(realpath -m "$2")
shift 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
usr=$work/root/usr
mkdir -p "$output" "$work"/{debian,root/DEBIAN} "$usr"/{bin,lib/systemd/system} \
    "$usr"/share/{man/man1,bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}

# One file is all three programs: see Martlet.swift and BundledShim.swift.
# The symbol table stays, for the backtraces in crash reports. It is never loaded into memory.
strip --strip-debug -o "$work/martlet" "$programs/martlet"
strip -o "$work/shim" "$programs/containerd-shim-martlet-v1"
trailer="martlet-shim $(sha256sum < "$work/shim" | cut -c1-64) $(stat -c %s "$work/shim")"
{ cat "$work/martlet" "$work/shim"; printf '%-128s' "$trailer"; } > "$usr/bin/martlet"
chmod 755 "$usr/bin/martlet"
ln -s martlet "$usr/bin/mctl"
cp "$here/martlet.service" "$usr/lib/systemd/system"
# Of the files that match a link, the first by name counts.
install -D -m 644 "$here/martlet.network" "$usr/lib/systemd/network/00-martlet.network"
# Of the files that set a value, the last by name counts.
install -D -m 644 "$here/logind.conf" "$usr/lib/systemd/logind.conf.d/zz-martlet.conf"
install -D -m 644 "$here/network-manager.conf" "$usr/lib/NetworkManager/conf.d/martlet.conf"

for name in martlet mctl; do
    "$usr/bin/$name" --experimental-dump-help | jq -rf "$here/manual.jq" | gzip -9n > "$usr/share/man/man1/$name.1.gz"
    [ $name = mctl ] && completion=completion || completion=--generate-completion-script
    "$usr/bin/$name" "$completion" bash > "$usr/share/bash-completion/completions/$name"
    "$usr/bin/$name" "$completion" zsh > "$usr/share/zsh/vendor-completions/_$name"
    "$usr/bin/$name" "$completion" fish > "$usr/share/fish/vendor_completions.d/$name.fish"
done

mkdir -p "$usr/share/martlet"
"$usr/bin/martlet" config schema | jq . > "$usr/share/martlet/config.schema.json"

# The licences of what is linked into the program. Shared libraries have theirs in their own packages.
mkdir -p "$usr/share/doc/martlet"
{
    cat "$here/licences.txt"
    for file in "$programs"/../../checkouts/*/{LICENSE,NOTICE}*; do
        [ ! -f "$file" ] || { printf '\n==== %s: %s ====\n\n' "$(basename "${file%/*}")" "${file##*/}"; cat "$file"; }
    done
} > "$usr/share/doc/martlet/third-party-licences.txt"

# The program's version and the moment of the commit, so that a later build is an upgrade.
moment=$(git -C "$here" log -1 --format=%ct 2>/dev/null || date +%s)
version=$("$usr/bin/martlet" --version | grep -oE -m 1 '[0-9]+\.[0-9]+\.[0-9]+')+$(date -ud "@$moment" +%Y%m%d%H%M)
architecture=$(dpkg --print-architecture)
libraries=$(cd "$work" && touch debian/control && dpkg-shlibdeps -O root/usr/bin/martlet | cut -d = -f 2-)
install "$here"/{postinst,prerm,postrm} "$work/root/DEBIAN"
cat > "$work/root/DEBIAN/control" << END
Package: martlet
Version: $version
Architecture: $architecture
Maintainer: The Martlet developers
Section: admin
Priority: optional
Installed-Size: $(du -sk "$usr" | cut -f 1)
Depends: $libraries$(printf ', %s' "$@")
Suggests: busybox-static, nfs-common, open-iscsi, wireguard-tools
Description: Kubernetes in one binary
 The control plane, the node and a command line client.
END
dpkg-deb --root-owner-group -Zzstd --build "$work/root" "$output/martlet_${version}_$architecture.deb" > /dev/null
tar --owner 0 --group 0 -C "$usr" -czf "$output/martlet_${version}_$architecture.tar.gz" bin lib share
du -h "$output/martlet_$version"*
