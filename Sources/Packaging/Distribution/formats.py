"""The forms in which the programs of a release are downloaded."""
import gzip
import hashlib
import json
import shlex
import shutil

from bundle import HERE, archive, copy, put, sha256
from debian import PROCESSORS, fresh, run

SUMMARY = "Kubernetes in one binary"
DESCRIPTION = "The control plane, the node and a command line client."
# Earlier packages have depended on the first of these, and pods that have run since then still use them. apt does not
# remove what is suggested.
SUGGESTED = "crun, runc, haproxy, iptables, nfs-common, open-iscsi"


def compress(program, output, filters=()):
    # This unpacks within 10 MB of memory.
    run("xz", "--keep", "--force", "--threads=0", "--check=crc32", *filters, program)
    shutil.move(f"{program}.xz", output)
    output.chmod(0o644)


def deb(release, output):
    root = release.tree("deb")
    fields = {
        "Package": "martlet", "Version": release.version, "Architecture": release.architecture,
        "Maintainer": "The Martlet developers", "Section": "admin", "Priority": "optional",
        "Installed-Size": run("du", "-sk", root).split()[0], "Suggests": SUGGESTED,
        "Description": f"{SUMMARY}\n {DESCRIPTION}",
    }
    put(root / "DEBIAN/control", "".join(f"{key}: {value}\n" for key, value in fields.items()))
    for name in ["preinst", "postinst", "prerm", "postrm"]:
        put(root / "DEBIAN" / name, (HERE / name).read_text(), 0o755)
    run("dpkg-deb", "--root-owner-group", "-Zzstd", "-z15", "--build", root, output)


def rpm(release, output):
    root = release.tree("rpm")
    (root / "usr/share/zsh/vendor-completions").rename(root / "usr/share/zsh/site-functions")
    # rpm gives its scripts the number of versions that will be installed, and these lines turn it into dpkg's words.
    removal = '[ "$1" = 0 ] && set -- remove || set -- upgrade'
    scripts = [
        ("pre", '[ "$1" = 1 ] && set -- install || set -- upgrade', "preinst"),
        ("post", '[ "$1" = 1 ] && set -- configure "" || set -- configure earlier', "postinst"),
        ("preun", removal, "prerm"), ("postun", removal, "postrm"),
    ]
    lines = [
        "Name: martlet", f"Version: {release.version}", "Release: 1", f"Summary: {SUMMARY}", "License: NOASSERTION",
        "AutoReqProv: no", "%description", DESCRIPTION,
        *(f"%{section}\n{words}\n{(HERE / name).read_text().replace('%', '%%')}" for section, words, name in scripts),
        "%install", f"cp -al {shlex.quote(str(root))}/. '%{{buildroot}}'",
        "%files", "%dir /usr/share/martlet", "%dir /usr/share/doc/martlet",
        *(f"/{path.relative_to(root)}" for path in sorted(root.rglob("*")) if not path.is_dir()),
    ]
    macros = {
        "_topdir": release.work / "rpmbuild", "_rpmdir": output, "_binary_payload": "w15T2.zstdio", "_buildhost": "localhost",
        "_build_name_fmt": "%%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm", "_build_id_links": "none",
        # Stripping the program would cut its bundle off.
        "__os_install_post": "%{nil}",
    }
    specification = put(release.work / "martlet.spec", "\n".join(lines) + "\n")
    definitions = [f"--define={name} {value}" for name, value in macros.items()]
    run("rpmbuild", "--quiet", "-bb", "--target", f"{PROCESSORS[release.architecture]}-linux", *definitions, specification)


def image_root(release):
    root = release.tree("image")
    shutil.rmtree(root / "usr/lib")
    for name in ["run", "tmp", "var/lib", "var/log", "opt", "root"]:
        (root / name).mkdir(parents=True)
    # BusyBox's shell has its other programs built in.
    copy(release.bundle.directory / "fallback/busybox", root / "usr/bin/busybox")
    for path, target in {"usr/bin/kubectl": "martlet", "usr/bin/sh": "busybox", "bin": "usr/bin", "var/run": "../run"}.items():
        (root / path).symlink_to(target)
    put(root / "etc/passwd", "root:x:0:0::/root:/bin/sh\n")
    put(root / "etc/group", "root:x:0:\n")
    put(root / "etc/os-release", 'ID=martlet\nPRETTY_NAME="Martlet in a container"\n')
    return root


def image(release, output):
    """Writes an OCI image layout, with the manifest.json that Docker before version 25 needs."""
    layout = fresh(release.work / "layout")

    def blob(kind, content):
        content = content if isinstance(content, bytes) else json.dumps(content).encode()
        digest = hashlib.sha256(content).hexdigest()
        put(layout / "blobs/sha256" / digest, content)
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{digest}", "size": len(content)}

    files = archive(image_root(release), release.work / "layer.tar")
    layer = blob("layer.v1.tar+gzip", gzip.compress(files.read_bytes(), 6, mtime=0))
    platform = {"architecture": release.architecture, "os": "linux"}
    process = {
        "Entrypoint": ["martlet"], "Cmd": ["up"], "Env": ["PATH=/usr/bin", "KUBECONFIG=/kube/config", "container=oci"],
        "Volumes": {"/var/lib/martlet": {}}, "ExposedPorts": {f"{port}/tcp": {} for port in [80, 443, 6443]},
        "Labels": {"org.opencontainers.image.version": release.version},
    }
    root = {"type": "layers", "diff_ids": [f"sha256:{sha256(files)}"]}
    configuration = blob("config.v1+json", platform | {"config": process, "rootfs": root})
    kind = "manifest.v1+json"
    content = {"schemaVersion": 2, "mediaType": f"application/vnd.oci.image.{kind}", "config": configuration, "layers": [layer]}
    name = "localhost/martlet:latest"
    names = {"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name}
    manifest = blob(kind, content) | {"platform": platform, "annotations": names}
    put(layout / "index.json", json.dumps({"schemaVersion": 2, "manifests": [manifest]}))
    put(layout / "oci-layout", json.dumps({"imageLayoutVersion": "1.0.0"}))
    paths = ["blobs/" + part["digest"].replace(":", "/") for part in [configuration, layer]]
    put(layout / "manifest.json", json.dumps([{"Config": paths[0], "RepoTags": [name], "Layers": paths[1:]}]))
    archive(layout, output)


def objects(release, output):
    """Writes what it takes to link the programs with other versions of their LGPL libraries (LGPL 2.1, section 6a)."""
    kit, linker, names = fresh(release.work / "objects"), release.linker, {}
    for product in linker.inputs:
        for path in linker.objects(product):
            names.setdefault(path, f"objects/{len(names)}.o")
        words = [*(names[path] for path in linker.objects(product)), "-Lswift", *linker.flags(product), "-o", product]
        put(kit / f"{product}.arguments", "\n".join(words) + "\n")
    names |= {path: f"swift/{path.name}" for path in linker.swift_libraries()}
    for path, name in names.items():
        copy(path, kit / name)
    copy(HERE / "relinking.txt", kit / "README.txt")
    run("tar", "--owner=0", "--group=0", "--zstd", "-C", kit, "-cf", output, ".")
    shutil.rmtree(kit)
