# What each target does is said by `make help`. A fresh Debian 12 or 13 with Swift 6.3.1 is all it needs.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DELETE_ON_ERROR:
# The Swift that is on the PATH is used, unless /opt/swift has one.
export PATH := /opt/swift/usr/bin:/usr/local/sbin:/usr/sbin:/sbin:$(PATH)

# What building and running take, and what the tests and benchmarks try Martlet against.
RUN_PACKAGES := crun runc containernetworking-plugins nftables iptables iproute2 haproxy ca-certificates tzdata slirp4netns uidmap
# After Debian 12, time zones such as US/Eastern and CET have a package of their own.
RUN_PACKAGES += $(if $(filter-out 12.%,$(file < /etc/debian_version)),tzdata-legacy)
PACKAGES := libnghttp2-dev libprotobuf-c-dev protobuf-c-compiler protobuf-compiler libprotobuf-dev liblmdb-dev libarchive-dev libcrypt-dev zlib1g-dev \
    libzstd-dev libyaml-dev libsystemd-dev libtomlplusplus-dev libjemalloc2 pkg-config python3 busybox-static $(RUN_PACKAGES)
PEERS := age conntrack etcd-client etcd-server containerd skopeo docker-registry curl jq procps python3-websockets python3-dnspython wrk wireguard-go wireguard-tools apparmor \
    openssl python3-venv shellcheck lua-check dbus-daemon tinyproxy-bin chromium-headless-shell chromium-driver python3-selenium fonts-inter e2fsprogs \
    binutils patchelf zstd xz-utils strace python3-h2
# Programs that the machine may not have in the versions that tests need (Tests/Testing/TestTools.swift).
TOOLS := .build/tools/bin/kubectl .build/tools/bin/helm .build/tools/debian/usr/bin/etcd .build/tools/python/requirements.txt
SUDO := $(shell [ "$$(id -u)" = 0 ] || echo sudo)
# sudo would drop the variables of Tests/run.py, and the way to the compilers.
TEST_AS_ROOT = $(SUDO) env PATH='$(TOOLCHAIN)/bin:$(PATH)' $(foreach name,JOBS LOGS PATIENCE,$(if $($(name)),$(name)='$($(name))'))
FORMATTED := Package.swift Sources Tests
# All clones of a user share what has been compiled and linted.
MARTLET_CACHE ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/martlet
find_toolchain = $(shell PATH='$(PATH)' swiftc -print-target-info | sed -n 's|.*"runtimeResourcePath": "\(.*\)/lib/swift".*|\1|p')
# It is looked up at its first use, since some targets need no Swift.
TOOLCHAIN = $(eval TOOLCHAIN := $(find_toolchain))$(TOOLCHAIN)
# The toolchain of releases. Run `make test-release` before changing it, since an optimizer can have faults of its own.
SWIFT_VERSION := $(file < .swift-version)
# It has no libraries for the other architecture, which Debian's build of this version compiles.
CROSS_SWIFT_VERSION := 6.2.3
# The package manager calls the compilers through Sources/Packaging/Compilers/launcher.py.
LAUNCHERS := $(CURDIR)/.build/make/toolchain/bin
COMPILERS = $(TOOLCHAIN)/bin
# The compiler spends an eighth of its time in glibc's allocator, and little in this one. The programs do not link it.
ALLOCATOR := LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always,metadata_thp:always
# The package manager evaluates all manifests again when the environment changes, as make's own variables do.
SWIFT = env -u MAKEFLAGS -u MAKELEVEL -u MFLAGS -u SHLVL $(ALLOCATOR) \
    MARTLET_CACHE='$(MARTLET_CACHE)' MARTLET_TOOLCHAIN='$(COMPILERS)' \
    SWIFT_EXEC='$(LAUNCHERS)/swiftc' CC='$(LAUNCHERS)/clang' SWIFT_EXEC_MANIFEST='$(TOOLCHAIN)/bin/swiftc' swift
# Plain `swift build` and editors have .build. With other flags in the same folder, each would undo the work of the other.
SCRATCH := --scratch-path .build/make
COMMON_FLAGS := --force-resolved-versions -Xcc '-I$(CURDIR)/.build/make/headers'
# Of what debuggers can know, the lines are enough. The package manager puts its own -g after any -Xcc flag, so that
# only its own option spares the C sources theirs.
COMMON_FLAGS += -debug-info-format none -Xswiftc -gline-tables-only
# Package.swift explains this workaround, which a manifest cannot apply to its dependencies.
COMMON_FLAGS += -Xswiftc -Xllvm -Xswiftc $(shell grep -o -- '-dse-[a-z-]*=[0-9]*' Package.swift)
# Headers of the C++ library, precompiled once for each level of optimization.
PRECOMPILE = '$(TOOLCHAIN)/bin/clang' -x c++-header -std=c++17 -fPIC -fblocks -fpch-instantiate-templates \
    -Xclang -fno-pch-timestamp '$(CURDIR)/Sources/Packaging/precompiled.h'
precompiled = -Xcxx -include-pch -Xcxx '$(CURDIR)/.build/make/headers/$(1).pch'
# The index, and the compiler's checks of its own output, would take a fourth of the build's time.
DEBUG_FLAGS := $(SCRATCH) $(COMMON_FLAGS) $(call precompiled,O0) --disable-index-store \
    -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none
# The Swift runtime is linked in, so that the programs run where there is no toolchain.
OPTIMIZED_FLAGS := -c release --static-swift-stdlib $(COMMON_FLAGS)
# With a section for each function the linker drops the unused ones, and puts those that every cluster runs side by side.
HOT_SYMBOLS := Sources/Packaging/hot-symbols.gz
OPTIMIZED_FLAGS += -Xswiftc -Xfrontend -Xswiftc -function-sections -Xcxx -ffunction-sections
RELEASE_FLAGS := $(SCRATCH) $(OPTIMIZED_FLAGS) $(call precompiled,O2) \
    -Xlinker '--symbol-ordering-file=$(CURDIR)/.build/make/hot-symbols' -Xlinker --no-warn-symbol-ordering \
    -Xlinker '--script=$(CURDIR)/Sources/Packaging/unnamed-functions.ld'
UP_FLAGS ?=
PRODUCTS := martlet mctl containerd-shim-martlet-v1
# It has the time at which the last complete release build began.
RELEASE_STAMP := .build/make/release-stamp
release_is_current = [ -x .build/make/release/martlet ] && [ -e $(RELEASE_STAMP) ] && \
    [ -z "$$(find Makefile Package.swift Sources Generated -newer $(RELEASE_STAMP) -type f -not -name '*.md' -not -name '*.pyc' -print -quit)" ]
# The optimized program if it is current, and else the quick one.
CURRENT_PROGRAM = .build/make/$$($(release_is_current) && echo release || echo debug)/martlet
# Either build can end a cluster.
BUILT_PROGRAM = $(firstword $(wildcard .build/make/release/martlet .build/make/debug/martlet) martlet)

.PHONY: help deps prepare peers test-deps build release release-bench release-cross dist package install docs hot-symbols test-build test test-unit test-long test-release test-vm test-vm-named test-vm-storage test-vm-upgrade test-upgrade test-library test-small-machine test-cluster-run conformance critest lint format chaos invariants compare compare-bindings compare-node compare-release generate bench bench-store bench-api bench-scheduler bench-scale bench-node bench-cli bench-client bench-cluster bench-tunnel bench-develop bench-network bench-scrape bench-tls bench-restore soak pause outage simulate simulate-volumes fuzz up example stop reset

help: ## Print this list.
	@sed -n 's/^\([a-z-]*\):.*## /make \1\t/p' $(MAKEFILE_LIST)

# Servers among the peers would start by themselves where systemd runs, on ports that a cluster has: only tests get them.
deps: ## Install the Debian packages that are missing.
	$(call install,$(PACKAGES))

peers: deps ## Install the programs that tests and benchmarks compare with.
	$(call install,$(PEERS))

test-deps: peers $(TOOLS) ## The same, and put kubectl, Helm, etcd and the Python clients into .build/tools.

.build/tools/bin/kubectl .build/tools/bin/helm: .build/tools/bin/%: Tests/Harness/obtain-%.sh | peers
	$< $@

# Tests expect the words of Debian 12's versions, whichever the machine has.
.build/tools/debian/usr/bin/etcd: | peers
	[ -n "$$(apt-get indextargets)" ] || $(SUDO) apt-get update -q
	tree=$$(Sources/Packaging/Distribution/debian.py bookworm $(NATIVE) peers kubernetes-client etcd-server etcd-client); \
	    mkdir -p .build/tools && rm -rf .build/tools/debian && ln -sr "$$tree" .build/tools/debian

.build/tools/python/requirements.txt: Tests/Harness/requirements.txt | peers
	/usr/bin/python3 -m venv --clear $(@D)
	$(@D)/bin/python -m pip install --quiet --disable-pip-version-check --use-pep517 --requirement $<
	cp $< $@

# Other systems have other names for the packages, and their users say when they have installed them.
define install
	@[ -z '$(INSTALLED)' ] || exit 0; \
	grep -qsxE 'ID=(debian|raspbian)' /etc/os-release || { \
	    echo "Only on Debian does make install what it needs. Install your system's equivalents of these packages:"; \
	    printf '  %s\n' $(sort $(1) $(if $(filter test%,$(MAKECMDGOALS)),$(PEERS))); \
	    echo "Then run: make $(MAKECMDGOALS) INSTALLED=1"; \
	    $(if $(filter test%,$(MAKECMDGOALS)),echo "Most tests also download Debian's etcd and kubectl with apt. A privileged container of Debian has that.";) \
	    exit 2; } >&2; \
	missing=(); for p in $(1); do \
	    [ "$$(dpkg-query -W -f '$${db:Status-Status}' $$p 2>/dev/null)" = installed ] || missing+=($$p); done; \
	if [ $${#missing[@]} -gt 0 ]; then \
	    echo "installing $${missing[*]}"; \
	    $(SUDO) apt-get update -q; \
	    $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$${missing[@]}"; fi
endef

# A browser loads the dashboard's modules much sooner as one file. Debian 12's esbuild cannot read nested CSS.
WEB := Sources/Components/Dashboard/Web
.build/web/main.js: $(shell find $(WEB)) | deps
	$(call install,esbuild)
	@esbuild $(WEB)/main.js --bundle --format=esm --minify-whitespace --log-level=warning --outfile=$@
	@sed 's|@import "\(.*\)";|$(WEB)/styles/\1|' $(WEB)/styles/main.css | xargs cat > $(@D)/main.css

# The libraries of the dashboard's terminal and editor are Debian 13's. Debian 12's xterm.js does not run in a browser.
.build/web/libraries: | deps
	[ -n "$$(apt-get indextargets)" ] || $(SUDO) apt-get update -q
	tree=$$(Sources/Packaging/Distribution/debian.py trixie $(NATIVE) web libjs-codemirror libjs-xterm node-js-yaml); \
	    mkdir -p $(@D) && ln -sfnr "$$tree" $@

# A first look at Martlet does without both, and so does any build on another system than Debian.
IS_FIRST_LOOK = $(if $(filter-out up example build,$(MAKECMDGOALS)),,yes)
WEB_FILES = $(if $(wildcard .build/web/libraries)$(if $(IS_FIRST_LOOK)$(INSTALLED),,yes),.build/web/main.js .build/web/libraries)
# A header that is written again with the same text would be compiled again.
write_header = line="\#define $(2)"; grep -qsxF "$$line" .build/make/headers/$(1) || echo "$$line" > .build/make/headers/$(1)

# What every build needs first: the launchers, the dependencies' versions, and the commit for `martlet version`.
prepare: deps $(WEB_FILES)
	@command -v swiftc > /dev/null || { echo 'Install Swift $(SWIFT_VERSION), and put it on the PATH or into /opt/swift.' >&2; exit 2; }
	@mkdir -p '$(LAUNCHERS)' .build/make/headers && ln -sfn '$(TOOLCHAIN)/lib' .build/make/toolchain/lib
	@for name in swiftc clang; do printf '#!/bin/sh\nexec "%s" %s "$$@"\n' '$(CURDIR)/Sources/Packaging/Compilers/launcher.py' $$name | \
	    install /dev/stdin '$(LAUNCHERS)'/$$name; done
	@MARTLET_CACHE='$(MARTLET_CACHE)' Sources/Packaging/Compilers/cache.py
	@Sources/Packaging/resolve.py
	@$(call write_header,martlet_build.h,MARTLET_COMMIT \"$$(git describe --always --dirty --abbrev=12 --exclude '*' 2>/dev/null || echo unknown)\")
	@$(call write_header,martlet_web.h,MARTLET_WEB_IS_BUNDLED $(if $(WEB_FILES),1,0))

# Made at each build, in a second, as the headers of a new libstdc++ may have old dates.
.build/make/headers/%.pch: prepare
	@$(PRECOMPILE) -$* -o $@

# The package manager does not know that the program's layout depends on these.
.build/make/hot-symbols: $(HOT_SYMBOLS) Sources/Packaging/unnamed-functions.ld
	@mkdir -p $(@D) && rm -f .build/make/release/martlet && gzip -dc $< > $@

build test-build: .build/make/headers/O0.pch
release: .build/make/headers/O2.pch .build/make/hot-symbols

build: deps ## Build the programs without optimization, as make up and make test do.
	@for product in $(PRODUCTS); do $(SWIFT) build $(DEBUG_FLAGS) --product $$product; done 2>&1 | Sources/Packaging/progress.py programs

release: deps ## Build the optimized programs.
	@[[ "$$(swiftc --version 2>&1)" = *'version $(SWIFT_VERSION) '* ]] || { echo "Optimized builds need Swift $(SWIFT_VERSION)." \
	    "To try another, run make test-release SWIFT_VERSION=ITS-VERSION." >&2; exit 2; }
	@[ -e .build/make/release/mctl ] || echo "The first optimized build takes 30 to 45 minutes of processor time," \
	    "of which $$(nproc) cores share most."
	@touch $(RELEASE_STAMP).new
	for product in $(PRODUCTS); do $(SWIFT) build $(RELEASE_FLAGS) --product $$product; done
	@mv $(RELEASE_STAMP).new $(RELEASE_STAMP)

release-bench: release ## Also build the optimized martlet-bench, which measures the martlet beside it and is not packaged.
	$(SWIFT) build $(RELEASE_FLAGS) --product martlet-bench

DISTRIBUTION := Sources/Packaging/Distribution
DIST_PACKAGES := debian-archive-keyring binutils patchelf zstd xz-utils jq
# Debian's names for this machine's architecture and the other one.
NATIVE := $(if $(filter aarch64,$(shell uname -m)),arm64,amd64)
FOREIGN := $(filter-out $(NATIVE),amd64 arm64)
ARCHITECTURES ?= amd64 arm64
# The program as it is released, which `make package` and `make dist` leave behind.
STATIC_PROGRAM := .build/static/$(NATIVE)/martlet
CROSS := $(CURDIR)/.build/cross
CROSS_TRIPLE := $(if $(filter arm64,$(FOREIGN)),aarch64,x86_64)-unknown-linux-gnu

release-cross: COMPILERS = $(CROSS)/bin
release-cross: prepare ## Compile the optimized programs for the other architecture, with the Swift of Debian unstable.
	$(call install,$(DIST_PACKAGES))
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' $(DISTRIBUTION)/toolchain.py $(FOREIGN) $(CROSS_SWIFT_VERSION)
	@$(PRECOMPILE) -O2 --target=$(CROSS_TRIPLE) --sysroot '$(CROSS)/sysroot' -o .build/make/headers/cross.pch
	for product in $(PRODUCTS); do PKG_CONFIG_SYSROOT_DIR='$(CROSS)/sysroot' $(SWIFT) build $(OPTIMIZED_FLAGS) -Xcxx -fPIC $(call precompiled,cross) \
	    --scratch-path '$(CROSS)' --triple $(CROSS_TRIPLE) --sdk '$(CROSS)/sysroot' --product $$product; done

dist: release $(if $(filter $(FOREIGN),$(ARCHITECTURES)),release-cross) ## Make all files of a release in .build/dist; ARCHITECTURES="amd64 arm64", RELEASE_URL=address for install.sh.
	$(call install,$(DIST_PACKAGES) rpm)
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' RELEASE_URL='$(RELEASE_URL)' $(DISTRIBUTION)/dist.py .build/dist $(ARCHITECTURES)

package: release ## Make only this machine's Debian package, in .build/package.
	$(call install,$(DIST_PACKAGES))
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' $(DISTRIBUTION)/dist.py --only-deb .build/package $(NATIVE)

install: package ## Install that package: martlet, mctl, their manual pages and the systemd unit.
	$(SUDO) apt-get install -y -q --no-install-recommends --reinstall --allow-downgrades ./.build/package/martlet_*.deb

# The pages link to each other by file name, which works in the repository. DocC wants its own form of links.
docs: .build/make/headers/O0.pch ## Build the user guide and the libraries' reference as a static site in .build/docs.
	$(SWIFT) build $(DEBUG_FLAGS) --target ControllerTesting
	rm -rf .build/{Guide.docc,archives,docs} && mkdir .build/archives && cp -r Sources/Guide.docc .build
	sed -i -E 's/\]\(([A-Za-z]+)\.md\)/](doc:\1)/g' .build/Guide.docc/*.md
	sed -i -E 's|\]\(Resources/|](|' .build/Guide.docc/*.md
	sed -i '1a\\n@Metadata {\n    @TechnologyRoot\n}' .build/Guide.docc/Martlet.md
	docc convert .build/Guide.docc --fallback-display-name Martlet --fallback-bundle-identifier io.martlet.guide \
	    --warnings-as-errors --output-path .build/archives/Guide.doccarchive
	Tests/Harness/library-docs.py reference .build/archives
	docc merge .build/archives/* --synthesized-landing-page-name Martlet --output-path .build/docs
	@echo "Serve it with python3 -m http.server -b localhost -d .build/docs, at /documentation/martlet and /documentation/kubernetesapi."

hot-symbols: package ## Record anew which functions a cluster runs; due when `make bench` shows more resident memory.
	$(SUDO) Tests/Benchmarks/hot-symbols.py $(STATIC_PROGRAM) > .build/make/hot-symbols.new
	gzip -9n < .build/make/hot-symbols.new > $(HOT_SYMBOLS)

lint: ## Hold the sources against .swift-format, the shell scripts against shellcheck, and Lua against luacheck.
	$(call install,shellcheck lua-check python3)
	@Tests/Harness/lint.py '$(MARTLET_CACHE)'

format: ## Format the sources in place.
	swift format format --in-place --parallel --recursive $(FORMATTED)

test-build: deps
	@$(SWIFT) build --build-tests $(DEBUG_FLAGS) 2>&1 | Sources/Packaging/progress.py tests

test: test-deps lint test-build ## Build and run the tests; the slowest, the skipped and the failed are named at the end.
	$(TEST_AS_ROOT) Tests/run.py

test-unit: peers test-build ## Build and run the quick tests, without root.
	Tests/run.py --unit

test-long: test-deps lint test-build ## Like make test, with the tests and seeds that take minutes: run it before a release.
	$(TEST_AS_ROOT) Tests/run.py --long

test-release: test-deps test-build package ## Run the cluster tests, or those of PARTS, on the programs as they are released.
	$(TEST_AS_ROOT) MARTLET_PROGRAM='$(CURDIR)/$(STATIC_PROGRAM)' Tests/run.py --long $(or $(PARTS),Transcripts)

MACHINE_PACKAGES := qemu-system-x86 qemu-utils debootstrap openssh-client e2fsprogs kmod
ON_MACHINES = $(SUDO) env ACCELERATOR=$(ACCELERATOR) Tests/Machines
EVERYTHING = $(if $(SYSTEMS)$(PARTS),,yes)

test-vm: $(if $(DIST),,dist) ## Try the files of make dist, or those in DIST, on virtual machines; SYSTEMS="busybox user …", PARTS="node cluster firewalls".
	$(call install,$(MACHINE_PACKAGES) qemu-system-arm openssl curl)
	$(if $(SYSTEMS)$(EVERYTHING),$(ON_MACHINES)/systems.sh $(or $(DIST),.build/dist) $(SYSTEMS))
	$(if $(PARTS)$(EVERYTHING),$(ON_MACHINES)/run.sh $(or $(DIST),.build/dist)/martlet_*_amd64.deb $(PARTS))

test-vm-named: package ## Try named clusters on a virtual machine with systemd, Docker and Podman, with and without root.
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/named-clusters.sh $(STATIC_PROGRAM)

test-vm-storage: package ## Cut off a database's virtual machine on csi-driver-nfs and on Longhorn, whose files are in DRIVERS=directory.
	@[ -d "$(DRIVERS)" ] || { echo "name a directory with DRIVERS=DIRECTORY; see Tests/Machines/storage.sh" >&2; exit 2; }
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/storage.sh $(STATIC_PROGRAM) '$(DRIVERS)'

test-vm-upgrade: package ## Upgrade two virtual machines with systemd by one command, and roll a broken program back.
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/upgrade.sh $(STATIC_PROGRAM)

test-upgrade: test-deps build ## Take a busy cluster of four nodes from the martlet FORMER to this one, and back.
	@[ -x "$(FORMER)" ] || { echo "name the martlet of an earlier build with FORMER=FILE" >&2; exit 2; }
	$(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH" Tests/Release/upgrade.sh '$(FORMER)' $(CURRENT_PROGRAM)

LIBRARY_FOLDER ?= $(HOME)/.cache/martlet-library-test

test-library: test-deps build ## Build the example operator as another package, and run it on Martlet and on the programs in KUBERNETES=directory.
	Tests/Release/library.sh build '$(LIBRARY_FOLDER)'
	$(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH" \
	    Tests/Release/library.sh run '$(LIBRARY_FOLDER)' $(CURRENT_PROGRAM) $(KUBERNETES)

conformance: build ## Run Kubernetes' conformance suite, whose e2e.test is E2E, on three nodes of its own.
	@[ -x "$(E2E)" ] || { echo "name the release's e2e.test with E2E=FILE" >&2; exit 2; }
	$(call install,jq)
	$(SUDO) env FOCUS='$(FOCUS)' SKIP='$(SKIP)' JOBS='$(JOBS)' MIRROR='$(MIRROR)' LOGS='$(LOGS)' \
	    Tests/Release/conformance.sh $(CURRENT_PROGRAM) '$(E2E)'

critest: build ## Run the CRI validation suite of cri-tools, whose program is CRITEST, on the runtime alone.
	@[ -x "$(CRITEST)" ] || { echo "name the critest of cri-tools with CRITEST=FILE" >&2; exit 2; }
	$(call install,jq)
	$(SUDO) env FOCUS='$(FOCUS)' MIRROR='$(MIRROR)' LOGS='$(LOGS)' Tests/Release/critest.sh $(CURRENT_PROGRAM) '$(CRITEST)'

test-webhooks: build ## Run the OPERATOR that was built from Tests/Release/operator.go, with the cert-manager in CERT_MANAGER=directory.
	$(SUDO) env MARTLET=$$(realpath $$(dirname $(CURRENT_PROGRAM))) OPERATOR='$(OPERATOR)' CERT_MANAGER='$(CERT_MANAGER)' Tests/Release/webhooks.sh

test-small-machine: test-deps release ## Run the CRDs below CRDS=directory, 20 Helm releases and 30 pods in 256 MB.
	@[ -d "$(CRDS)" ] || { echo "name a directory of CRDs with CRDS=DIRECTORY" >&2; exit 2; }
	$(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH" Tests/Release/small-machine.sh .build/make/release/martlet '$(CRDS)'

test-cluster-run: build ## Run RUNS commands in clusters of their own, eight at a time, kill a tenth, and look for what they leave.
	$(call install,jq procps)
	$(SUDO) Tests/Release/cluster-run.sh $(CURRENT_PROGRAM) $(RUNS)

compare: test-deps build ## Compare the part SUBJECT (see Tests/Comparison/README.md) with its original in ORIGINALS=directory; SEEDS=0-499.
	$(SUDO) Tests/Comparison/compare.py $(SUBJECT) $(if $(filter command,$(origin SEEDS)),$(SEEDS),0-499) \
	    --martlet $(CURRENT_PROGRAM) --originals '$(or $(ORIGINALS),.)' --answers .build/answers

compare-x509: test-build ## Compare the verdicts on COUNT new certificate chains, and on the x509-limbo vectors in LIMBO, with those of Go.
	cd Tests/CertificatesTests/Oracle && { go run . chains $$$$ $(or $(COUNT),5000) $(if $(LIMBO),&& go run . limbo '$(abspath $(LIMBO))'); } > $(CURDIR)/.build/x509.jsonl
	MARTLET_X509_CASES=$(CURDIR)/.build/x509.jsonl Tests/run.py CertificatesTests

compare-bindings: test-deps test-build ## Compare the binding of generated volumes and claims with that of the controller manager in KUBERNETES=directory; SEEDS=2000-2999.
	$(SUDO) Tests/StorageComparison/bindings.py --martlet $(CURRENT_PROGRAM) --kubernetes '$(KUBERNETES)' \
	    $(if $(filter command,$(origin SEEDS)),$(SEEDS),2000-2999) > .build/bindings.jsonl
	MARTLET_BINDING_CASES=$(CURDIR)/.build/bindings.jsonl Tests/run.py ControllersTests.BindingOracleTests

compare-node: test-deps build ## Disturb generated pods on Martlet and on the kubelet in KUBERNETES=directory, and print the differences; SEEDS=0-149.
	$(SUDO) Tests/NodeComparison/compare.py --martlet $(CURRENT_PROGRAM) $(if $(KUBERNETES),--kubernetes '$(KUBERNETES)') \
	    $(if $(filter command,$(origin SEEDS)),$(SEEDS),0-149)

chaos: build ## Take real clusters through the faults of SEED, of SEEDS=1-200, CROSSINGS=1-300 or a SCRIPT; FORMER=FILE to upgrade from, JOBS=4, SHRINK=0.
	$(call install,e2fsprogs strace)
	$(TEST_AS_ROOT) Tests/Chaos/chaos.py --martlet $(CURRENT_PROGRAM) $(if $(FORMER),--former '$(FORMER)') \
	    $(if $(SHRINK),--shrink $(SHRINK)) \
	    $(or $(SCRIPT),$(if $(CROSSINGS),--crossing $(CROSSINGS)),$(if $(filter command,$(origin SEEDS)),$(SEEDS),$(SEED)))

invariants: build ## Let a tenant, a token, a node and an anonymous client make the moves of SEED, of SEEDS=1-200 or MOVES=a,b against a victim; JOBS=2, WITHOUT=a,b.
	$(call install,e2fsprogs openssl)
	$(TEST_AS_ROOT) Tests/Invariants/invariants.py --martlet $(CURRENT_PROGRAM) $(if $(WITHOUT),--without $(WITHOUT)) \
	    $(or $(MOVES),$(if $(filter command,$(origin SEEDS)),$(SEEDS),$(SEED)))

compare-release: ## List what the running cluster's API lacks of a Kubernetes release, whose swagger.json is OPENAPI.
	@[ -n "$(OPENAPI)" ] || { echo "name the release's api/openapi-spec/swagger.json with OPENAPI=FILE" >&2; exit 2; }
	@Tests/Harness/compare-openapi.py '$(OPENAPI)' <($(BUILT_PROGRAM) mctl get --raw /openapi/v2)

# The tests make it again elsewhere (GENERATED=...) with the plugin that is built (PLUGIN=...) and compare.
GENERATED ?= Generated
PLUGIN ?= .build/make/debug/protoc-gen-martlet
PROTOS = $(shell cd Protos && find . -name '*.proto' -not -path './martlet/*' -printf '%P\n' | LC_ALL=C sort)
WEB_SOURCES = $(shell find $(WEB) -type f -not -name '.*' -not -name '*~' -printf '%P\n' | LC_ALL=C sort)

generate: $(if $(filter Generated,$(GENERATED)),.build/make/headers/O0.pch) ## Make Generated/ again, from Protos/ and the names of the dashboard's files.
	[ "$(GENERATED)" != Generated ] || $(SWIFT) build $(DEBUG_FLAGS) --product protoc-gen-martlet
	rm -rf $(GENERATED) && mkdir -p $(GENERATED)/{Dashboard,Descriptors,Messages,RPCMessages}
	protoc-c -IProtos -I/usr/include --c_out=$(GENERATED)/Descriptors \
	    google/protobuf/descriptor.proto martlet/options.proto martlet/plugin.proto
	protoc-c -IProtos -I/usr/include --c_out=$(GENERATED)/Messages $(filter kubernetes/%,$(PROTOS))
	protoc-c -IProtos -I/usr/include --c_out=$(GENERATED)/RPCMessages $(filter-out kubernetes/%,$(PROTOS))
	protoc -IProtos -I/usr/include --plugin=protoc-gen-martlet=$(PLUGIN) --martlet_out=$(GENERATED) $(PROTOS)
	{ echo '// Made by `make generate`, for Sources/C/CEmbedded/dashboard.c.'; for file in $(WEB_SOURCES); do \
	    printf '{"%s", (const unsigned char[]){\n#embed "../../$(WEB)/%s" suffix(, 0)\n}},\n' $$file $$file; done; \
	} > $(GENERATED)/Dashboard/files.h

SEED ?= 1
SEEDS ?= $(if $(HOURS),100,1000)

SIMULATED = RAFT_SEED=$$seed RAFT_SEEDS=$(SEEDS) SIMULATION_SEED=$$seed SIMULATION_SEEDS=$(SEEDS) \
    MARTLET_TEST_HARNESS=1 .build/make/debug/martletPackageTests.xctest --testing-library swift-testing \
    --no-parallel --filter 'RaftClusterTests|StoreSimulationTests.StoreSimulationTests'

simulate: test-build ## Run Raft and the store through SEEDS simulated clusters with faults, from SEED on; or anew for HOURS.
ifdef HOURS
	@end=$$(( $$(date +%s) + $$(awk 'BEGIN { print int($(HOURS) * 3600) }') )); seed=$$(date +%s); failed=0; \
	while [ $$(date +%s) -lt $$end ]; do \
	    echo "seeds from $$seed on"; $(SIMULATED) || failed=1; seed=$$(( seed + $(SEEDS) )); done; \
	exit $$failed
else
	seed=$(SEED); $(SIMULATED)
endif

BOUNDS ?= 2,8

simulate-volumes: test-build ## Play all sequences of events against the decisions about a volume's copies; BOUNDS=NODES,LENGTH.
	VOLUME_BOUNDS=$(BOUNDS) MARTLET_TEST_HARNESS=1 .build/make/debug/martletPackageTests.xctest --testing-library swift-testing \
	    --filter VolumeCopiesTests.ExhaustiveTests

FUZZ_TARGETS ?= $(shell sed -n 's/^    case \([a-zA-Z0-9]*\)$$/\1/p' Tests/Fuzzing/FuzzTarget.swift)
FUZZ_SECONDS ?= 60

fuzz: prepare ## Look for bytes that a reader mishandles, FUZZ_SECONDS for each of FUZZ_TARGETS; what is found joins the samples.
	MARTLET_FUZZ=1 $(ALLOCATOR) swift build --force-resolved-versions --sanitize fuzzer --scratch-path .build/fuzz --product martlet-fuzz
	@for target in $(FUZZ_TARGETS); do \
	    kept=.build/fuzz/corpus/$$target; samples=Tests/FuzzTests/Corpus/$$target; mkdir -p $$kept; \
	    echo "$$target"; SWIFT_BACKTRACE=enable=no FUZZ_TARGET=$$target .build/fuzz/debug/martlet-fuzz -max_total_time=$(FUZZ_SECONDS) -max_len=4096 \
	        -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 -artifact_prefix=$$samples/ $$kept $$samples; done

bench: release-bench ## Print what the release build costs and how fast it is; idle disk writes beside those of the programs in KUBERNETES=directory.
	.build/make/release/martlet-bench cluster $(if $(KUBERNETES),--kubernetes-programs $(KUBERNETES))

bench-store: peers release-bench ## Print this store's costs and rates beside those of Debian's etcd; QUICK=1 for a short look.
	.build/make/release/martlet-bench store $(if $(QUICK),--seconds 1 --restart-keys 100000 --failovers 1,--seconds 10)

# The flags that bench-api and bench-node share. FLAGS sets sizes, which martlet-bench lists with --help.
COMPARISON = $(if $(KUBERNETES),--kubernetes-programs $(KUBERNETES)) $(if $(FORMER),--former $(FORMER)) \
    $(if $(ROUNDS),--rounds $(ROUNDS)) $(if $(ROWS),--rows $(ROWS)) --results .build/$@.tsv $(FLAGS)

bench-api: peers release-bench ## Print this API server's costs and rates, beside those of the programs in KUBERNETES=directory and of the martlet FORMER.
	.build/make/release/martlet-bench api $(if $(QUICK),--seconds 0.3 --pods 1000 --large 50 --crowd 1000) \
	    $(if $(filter command,$(origin KUBECONFIG)),--kubeconfig $(KUBECONFIG)) $(if $(PID),--pid $(PID)) $(COMPARISON)

bench-scheduler: release-bench ## Print the scheduler's rates and costs on NODES hollow nodes, and beside them those of process PID on KUBECONFIG's server.
	.build/make/release/martlet-bench scheduler $(if $(NODES),--nodes $(NODES)) \
	    $(if $(PID),--kubeconfig $(KUBECONFIG) --pid $(PID))

bench-scale: release-bench ## Print the control plane's costs and latencies with 5,000 hollow nodes and 150,000 pods; QUICK=1 for a tenth, FLAGS=--help for more.
	.build/make/release/martlet-bench scale $(if $(QUICK),--nodes 500 --seconds 30) $(FLAGS)

bench-node: test-deps release-bench ## Print the costs and times of a node and its runtime, beside those of containerd, the programs in KUBERNETES=directory and the martlet FORMER.
	$(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH" .build/make/release/martlet-bench node $(if $(QUICK),--pods 5 --cri-together 10 --pulls 1) $(COMPARISON)

bench-cli: test-deps release ## Print the time and memory that mctl needs beside kubectl, and what the dashboard costs; QUICK=1 spares the idle minutes.
	$(call install,time)
	$(SUDO) env QUICK=$(QUICK) Tests/Benchmarks/cli.sh .build/make/release/martlet .build/tools/bin/kubectl

bench-client: peers release ## Print what an informer on 10,000 pods of the kube-apiserver in KUBERNETES=directory costs, beside CLIENT_GO=program (Tests/Benchmarks/informer.go), and the example operator's memory.
	$(call install,python3 openssl)
	for product in informer-bench WebsiteOperator; do $(SWIFT) build $(RELEASE_FLAGS) --product $$product; done
	$(SUDO) Tests/Benchmarks/informer.py .build/make/release $(if $(KUBERNETES),--kubernetes $(KUBERNETES)) \
	    $(if $(CLIENT_GO),--client-go $(CLIENT_GO)) $(if $(QUICK),--pods 1000) $(FLAGS)

bench-cluster: peers release ## Print what nodes cost to start and join, the pod network's rates, and the pauses of failovers; NODES join at once.
	$(call install,iperf3 iputils-ping)
	$(SUDO) Tests/Benchmarks/cluster.sh .build/make/release/martlet $(NODES)

bench-tunnel: peers release ## Print the rates of exec and logs behind NAT beside the direct ones, and the time to come back after a new address.
	$(SUDO) Tests/Benchmarks/tunnel.sh .build/make/release/martlet

bench-develop: peers release-bench ## Print the costs of named clusters, copies and envtest (ENVTEST=program of Tests/Benchmarks/envtest.go), beside the programs in KUBERNETES=directory.
	$(SUDO) env KUBERNETES='$(KUBERNETES)' ENVTEST='$(ENVTEST)' Tests/Benchmarks/develop.sh .build/make/release/martlet

bench-network: peers release ## Print the costs of Services (beside those of KUBE_PROXY=path), policies, DNS (beside COREDNS=path), ingress and waking; QUICK=1 for a short look.
	$(call install,python3 openssl dnsperf dnsmasq-base)
	$(SUDO) env QUICK=$(QUICK) KUBE_PROXY=$(KUBE_PROXY) COREDNS=$(COREDNS) Tests/Benchmarks/network.sh .build/make/release/martlet $(PARTS)

bench-scrape: peers release ## Print what a scrape of a node with 100 pods costs, beside the kubelet and kube-apiserver in KUBERNETES=directory.
	$(SUDO) Tests/Benchmarks/scrape.sh .build/make/release/martlet $(KUBERNETES)

bench-tls: peers release ## Print a node's idle memory and the costs of a TLS connection and a webhook call, beside those of the martlet FORMER.
	$(call install,python3 openssl)
	$(SUDO) Tests/Benchmarks/tls.py .build/make/release/martlet $(FORMER)

bench-restore: peers release ## Print the time to restore 1 GiB, beside etcd and the kube-apiserver in KUBERNETES=directory, and a worker's time to follow.
	$(SUDO) env $(if $(QUICK),MEGABYTES=100) Tests/Benchmarks/restore.sh .build/make/release/martlet $(KUBERNETES)

soak: release-bench ## Create and delete RATE pods a second and APPLICATIONS a minute on one busy node for MINUTES, and see what grows, leaks, fails or gets stuck; beside it the build BESIDE.
	$(SUDO) .build/make/release/martlet-bench soak --rate $(or $(RATE),20) $(if $(MINUTES),--minutes $(MINUTES)) \
	    $(if $(APPLICATIONS),--applications $(APPLICATIONS)) $(if $(BESIDE),--beside $(BESIDE))

pause: release-bench ## Stop a cluster for PAUSE minutes, starve it for STARVE: Services must answer as before, and no pod have restarted.
	$(SUDO) .build/make/release/martlet-bench pause --pause-minutes $(or $(PAUSE),10) --starve-minutes $(or $(STARVE),10)

outage: test-deps build ## Leave two workers without their control plane for MINUTES: containers must restart, and Services, DNS and an Ingress answer.
	$(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH" Tests/Release/outage.sh $(CURRENT_PROGRAM) $(or $(MINUTES),120)

# sudo drops KUBECONFIG, which says where the user wants the cluster's context.
START = up --detach --sample $(UP_FLAGS)
AS_ROOT = $(SUDO) $(if $(KUBECONFIG),env KUBECONFIG='$(KUBECONFIG)')

up: deps ## Start a cluster on this machine, with a sample Deployment and Service.
	@$(release_is_current) || $(MAKE) --no-print-directory build
	@martlet=$(CURRENT_PROGRAM); mctl=$${martlet%/*}/mctl; $(AS_ROOT) $$martlet $(START); \
	    echo "Try: kubectl get pods (or $$mctl get pods). make reset removes the cluster."; \
	    echo "To see the cluster in your browser: $$mctl dashboard"; \
	    $(if $(WEB_FILES),,echo "This build's dashboard has no terminal and no editor. On Debian, make test and make release add them.";) \
	    [[ $$martlet = */release/* ]] || \
	    echo "This is the quick, unoptimized build. For real use, run make install, or make package for other machines."

# Those of UP_FLAGS that say which cluster is meant.
LOCATION = $(shell grep -oE -- '--(data-dir|state-dir|kubeconfig)[ =]+[^ ]+' <<< '$(UP_FLAGS)' || true)

EXAMPLE = Sources/Examples/$(NAME)

example: ## Run the example NAME on the cluster of make up, or with REMOVE=1 remove it; without NAME, list the examples.
	@if [ ! -x '$(EXAMPLE)/run.sh' ]; then \
	    for script in Sources/Examples/*/run.sh; do \
	        printf 'make example NAME=%-16s%s\n' "$$(basename "$${script%/*}")" "$$(sed -n 2p "$$script")"; done; \
	    [ -z '$(NAME)' ] || { echo 'There is no example $(NAME).' >&2; exit 2; }; \
	else \
	    $(if $(REMOVE),,$(if $(wildcard $(EXAMPLE)/*.swift),$(MAKE) --no-print-directory build PRODUCTS=$(NAME);)) \
	    MARTLET_FLAGS='$(shell grep -oE -- '--data-dir[ =]+[^ ]+' <<< '$(UP_FLAGS)' || true)' \
	        $(EXAMPLE)/run.sh $(if $(REMOVE),--remove); fi

stop: ## End the cluster's processes; its pods go on, and the next make up takes them over.
	$(SUDO) $(BUILT_PROGRAM) stop $(LOCATION)

reset: ## Remove the cluster; at a terminal it asks first. Volumes that hold data stay unless you confirm their deletion.
	$(SUDO) $(BUILT_PROGRAM) reset $(LOCATION)
