# `make help` lists the targets. A fresh Debian 12 or 13 with Swift 6.3.1 is all that they need.
# Sources/Packaging/README.md explains how this build differs from a plain `swift build`.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DELETE_ON_ERROR:
# The Swift that is on the PATH is used, unless /opt/swift has one.
export PATH := /opt/swift/usr/bin:/usr/local/sbin:/usr/sbin:/sbin:$(PATH)
SUDO := $(shell [ "$$(id -u)" = 0 ] || echo sudo)
# Debian's names for this machine's architecture and the other one.
NATIVE := $(if $(filter aarch64,$(shell uname -m)),arm64,amd64)
FOREIGN := $(filter-out $(NATIVE),amd64 arm64)

# The folder .build itself belongs to plain `swift build` and to editors, whose flags differ.
BUILD := .build/make
DEBUG := $(BUILD)/debug
RELEASE := $(BUILD)/release
# It has the time at which the last complete release build began.
RELEASE_STAMP := $(BUILD)/release-stamp
release_is_current = [ -x $(RELEASE)/martlet ] && [ -e $(RELEASE_STAMP) ] && [ -z "$$(find Makefile Package.swift \
    Sources Generated -newer $(RELEASE_STAMP) -type f -not -name '*.md' -not -name '*.pyc' -print -quit)" ]
# The optimized program if it is current, and else the quick one.
CURRENT_PROGRAM = $(BUILD)/$$($(release_is_current) && echo release || echo debug)/martlet
# Any build can end a cluster.
BUILT_PROGRAM = $(firstword $(wildcard $(RELEASE)/martlet $(DEBUG)/martlet .build/debug/martlet) martlet)
# The program as it is released, which `make package` and `make dist` leave behind.
STATIC_PROGRAM := .build/static/$(NATIVE)/martlet

# Targets that are files begin with a dot or a variable.
.PHONY: $(shell sed -n 's|^\([a-z][a-z0-9/-]*\):.*|\1|p' Makefile)

help:
	@awk -F ':.*## ' '/^##@ / { print (shown++ ? "\n" : "") substr($$0, 5) } \
	    /^[a-z-]*:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' Makefile

##@ Run a cluster

UP_FLAGS ?=
# Those of UP_FLAGS whose names match a pattern.
up_flags = $(shell grep -oE -- '--($(1))[ =]+[^ ]+' <<< '$(UP_FLAGS)' || true)

# sudo drops KUBECONFIG, which says where the user wants the cluster's context.
up: deps ## Start a cluster on this machine, with a sample Deployment and Service.
	@$(release_is_current) || $(MAKE) --no-print-directory build
	@martlet=$(CURRENT_PROGRAM); mctl=$${martlet%/*}/mctl; \
	$(SUDO) $(if $(KUBECONFIG),env KUBECONFIG='$(KUBECONFIG)') $$martlet up --detach --sample $(UP_FLAGS); \
	echo "Try: kubectl get pods (or $$mctl get pods). make reset removes the cluster."; \
	echo "To see the cluster in your browser: $$mctl dashboard"; \
	[ -n '$(WEB_FILES)' ] || \
	    echo "This build's dashboard has no terminal and no editor. On Debian, make test and make release add them."; \
	[[ $$martlet = */release/* ]] || \
	    echo "This is the quick, unoptimized build. For real use, run make install, or make package for other machines."

EXAMPLE = Sources/Examples/$(NAME)

example: ## Run the example NAME on that cluster, or with REMOVE=1 remove it. Without NAME, list the examples.
	@if [ ! -x '$(EXAMPLE)/run.sh' ]; then \
	    for script in Sources/Examples/*/run.sh; do \
	        printf 'make example NAME=%-16s%s\n' "$$(basename "$${script%/*}")" "$$(sed -n 2p "$$script")"; done; \
	    [ -z '$(NAME)' ] || { echo 'There is no example $(NAME).' >&2; exit 2; }; \
	else \
	    $(if $(REMOVE),,$(if $(wildcard $(EXAMPLE)/*.swift),$(MAKE) --no-print-directory build PRODUCTS=$(NAME);)) \
	    MARTLET_FLAGS='$(call up_flags,data-dir)' $(EXAMPLE)/run.sh $(if $(REMOVE),--remove); fi

stop: ## End the cluster's processes. Its pods go on, and the next make up takes them over.
	$(SUDO) $(BUILT_PROGRAM) stop $(call up_flags,data-dir|state-dir|kubeconfig)

reset: ## Remove the cluster. At a terminal it asks first, and volumes with data stay unless you confirm.
	$(SUDO) $(BUILT_PROGRAM) reset $(call up_flags,data-dir|state-dir|kubeconfig)

##@ Build

PRODUCTS := martlet mctl containerd-shim-martlet-v1
DISTRIBUTION := Sources/Packaging/Distribution
DIST_PACKAGES := debian-archive-keyring binutils patchelf zstd xz-utils jq
ARCHITECTURES ?= amd64 arm64

PACKAGES := libnghttp2-dev libprotobuf-c-dev protobuf-c-compiler protobuf-compiler libprotobuf-dev liblmdb-dev \
    libarchive-dev libcrypt-dev zlib1g-dev libzstd-dev libyaml-dev libsystemd-dev libtomlplusplus-dev libjemalloc2 \
    pkg-config python3 busybox-static xz-utils
# A node runs these.
PACKAGES += crun runc containernetworking-plugins nftables iptables iproute2 haproxy ca-certificates tzdata \
    slirp4netns uidmap
# After Debian 12, time zones such as US/Eastern and CET have a package of their own.
PACKAGES += $(if $(filter-out 12.%,$(file < /etc/debian_version)),tzdata-legacy)

deps: ## Install the Debian packages that building and running take, and pin the Swift packages.
	$(call install,$(PACKAGES))
	@Sources/Packaging/resolve.py

build: $(BUILD)/headers/O0.pch ## Build the programs without optimization, in .build/make/debug.
	@for product in $(PRODUCTS); do $(SWIFT) build $(DEBUG_FLAGS) --product $$product; done 2>&1 | \
	    Sources/Packaging/progress.py programs

release: fixed-swift $(BUILD)/headers/O2.pch $(BUILD)/hot-symbols ## Build the optimized programs, in .build/make/release.
	@[ -e $(RELEASE)/mctl ] || echo "The first optimized build takes 30 to 45 minutes of processor time," \
	    "of which $$(nproc) cores share most."
	@touch $(RELEASE_STAMP).new
	for product in $(PRODUCTS); do $(SWIFT) build $(RELEASE_FLAGS) --product $$product; done
	@mv $(RELEASE_STAMP).new $(RELEASE_STAMP)

package: release ## Make this machine's Debian package, in .build/package.
	$(call install,$(DIST_PACKAGES))
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' $(DISTRIBUTION)/dist.py --only-deb .build/package $(NATIVE)

install: package ## Install that package: martlet, mctl, their manual pages and the systemd unit.
	$(SUDO) apt-get install -y -q --no-install-recommends --reinstall --allow-downgrades ./.build/package/martlet_*.deb

# The cross build comes first, since it begins with a check that may fail. RELEASE_URL is the address for install.sh.
dist: $(if $(filter $(FOREIGN),$(ARCHITECTURES)),cross) release ## Make all files of a release, in .build/dist, for ARCHITECTURES="amd64 arm64".
	$(call install,$(DIST_PACKAGES) rpm)
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' RELEASE_URL='$(RELEASE_URL)' $(DISTRIBUTION)/dist.py .build/dist $(ARCHITECTURES)

# The pages link to each other by file name, which works in the repository. DocC wants its own form of links.
docs: $(BUILD)/headers/O0.pch ## Build the user guide and the libraries' reference as a static site, in .build/docs.
	$(SWIFT) build $(DEBUG_FLAGS) --target ControllerTesting
	rm -rf .build/{Guide.docc,archives,docs} && mkdir .build/archives && cp -r Sources/Guide.docc .build
	sed -i -E 's/\]\(([A-Za-z]+)\.md\)/](doc:\1)/g' .build/Guide.docc/*.md
	sed -i -E 's|\]\(Resources/|](|' .build/Guide.docc/*.md
	sed -i '1a\\n@Metadata {\n    @TechnologyRoot\n}' .build/Guide.docc/Martlet.md
	docc convert .build/Guide.docc --fallback-display-name Martlet --fallback-bundle-identifier io.martlet.guide \
	    --warnings-as-errors --output-path .build/archives/Guide.doccarchive
	Tests/Harness/library-docs.py reference .build/archives
	docc merge .build/archives/* --synthesized-landing-page-name Martlet --output-path .build/docs
	@echo "Serve it with python3 -m http.server -b localhost -d .build/docs," \
	    "at /documentation/martlet and /documentation/kubernetesapi."

##@ Change the code

format: ## Format the Swift sources in place.
	swift format format --in-place --parallel --recursive Package.swift Sources Tests

lint: ## Run swift-format, shellcheck and luacheck.
	$(call install,shellcheck lua-check python3)
	@Tests/Harness/lint.py '$(MARTLET_CACHE)'

# The tests make it again elsewhere (GENERATED=...) with the plugin that is built (PLUGIN=...) and compare.
GENERATED ?= Generated
PLUGIN ?= $(DEBUG)/protoc-gen-martlet
PROTOS = $(shell cd Protos && find . -name '*.proto' -not -path './martlet/*' -printf '%P\n' | LC_ALL=C sort)
WEB := Sources/Components/Dashboard/Web
WEB_SOURCES = $(shell find $(WEB) -type f -not -name '.*' -not -name '*~' -printf '%P\n' | LC_ALL=C sort)

generate: $(if $(filter Generated,$(GENERATED)),$(BUILD)/headers/O0.pch) ## Make Generated/ again, from Protos/ and the names of the dashboard's files.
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

##@ Test

# sudo would drop the variables of Tests/run.py, and the way to the compilers.
TEST_AS_ROOT = $(SUDO) env PATH='$(TOOLCHAIN)/bin:$(PATH)' \
    $(foreach name,JOBS LOGS PATIENCE,$(if $($(name)),$(name)='$($(name))'))

test: test-deps lint test-build ## Lint, build, and run the tests, as root in namespaces of their own.
	$(TEST_AS_ROOT) Tests/run.py

test-unit: peers test-build ## Build and run the quick tests, without root.
	Tests/run.py --unit

test-long: test-deps lint test-build ## Like make test, with the tests and seeds that take minutes.
	$(TEST_AS_ROOT) Tests/run.py --long

test-release: test-deps test-build package ## Run the cluster tests, or those of PARTS, on the programs as they are released.
	$(TEST_AS_ROOT) MARTLET_PROGRAM='$(CURDIR)/$(STATIC_PROGRAM)' Tests/run.py --long $(or $(PARTS),Transcripts)

test-build: $(BUILD)/headers/O0.pch ## Only build the tests, for Tests/run.py.
	@$(SWIFT) build --build-tests $(DEBUG_FLAGS) 2>&1 | Sources/Packaging/progress.py tests

# Programs that the machine may not have in the versions that tests need (Tests/Testing/TestTools.swift).
TOOLS := $(addprefix .build/tools/,bin/kubectl bin/helm debian/usr/bin/etcd python/requirements.txt)

test-deps: peers $(TOOLS) ## Only install what the tests need, with kubectl, Helm and etcd in .build/tools.

##@ Go further (each of these lists its choices when NAME is missing)

# `make bench NAME="api node"` makes the targets bench/api and bench/node, which the next sections define.
SUBJECTS := $(notdir $(basename $(basename $(wildcard Tests/Comparison/Answers/*))))
choices = $(shell sed -n 's|^$(1)/\([a-z0-9-]*\):.*|\1|p' Makefile) $(if $(filter compare,$(1)),$(SUBJECTS))
chosen = $(if $(filter-out $(call choices,$(1)),$(or $(NAME),?)),choices/$(1),$(addprefix $(1)/,$(NAME)))

check: $(call chosen,check) ## Run the check NAME of a release: conformance, upgrades, virtual machines and more.
stress: $(call chosen,stress) ## Look for new bugs with NAME: seeded faults, simulations or fuzzing.
compare: $(call chosen,compare) ## Compare the part NAME with the program that it stands in for.
bench: $(call chosen,bench) ## Run the benchmark NAME on the optimized programs.

choices/%:
	@echo '$(if $(NAME),NAME="$(NAME)" is unknown. )These are the choices for make $* NAME=…:' >&2
	@awk -F ':.*## ' '/^$*\/.*## / { printf "  %-14s %s\n", substr($$1, length("$*/") + 1), $$2 }' Makefile >&2
	@$(if $(filter compare,$*),printf '  %-14s See Tests/Comparison/README.md; ORIGINALS=DIRECTORY SEEDS=0-499.\n' $(SUBJECTS) >&2)
	@exit 2

# $(call need,TEST,VARIABLE,MEANING) ends a recipe unless the variable has a path that passes the test, such as -d.
need = @[ $(1) "$($(2))" ] || { echo "Set $(2) to $(3)." >&2; exit 2; }
# $(call option,FLAG,VARIABLE) gives the flag with the variable's value, if that has one.
option = $(if $($(2)),$(1) '$($(2))')
WITH_TOOLS = $(SUDO) env PATH="$(CURDIR)/.build/tools/bin:$$PATH"

# --- make check: Tests/README.md says when each is due.

check/swiftpm: deps ## Plain swift build and swift test, and that program's sample and dashboard.
	$(call install,curl jq)
	swift build
	$(SUDO) Tests/Release/sample.sh .build/debug/martlet
	swift test

check/conformance: build ## Kubernetes' conformance suite on three nodes; E2E=FILE, FOCUS, SKIP.
	$(call need,-x,E2E,the e2e.test of a Kubernetes release)
	$(call install,jq)
	$(SUDO) env FOCUS='$(FOCUS)' SKIP='$(SKIP)' JOBS='$(JOBS)' MIRROR='$(MIRROR)' LOGS='$(LOGS)' \
	    Tests/Release/conformance.sh $(CURRENT_PROGRAM) '$(E2E)'

check/critest: build ## The CRI validation suite of cri-tools on the runtime alone; CRITEST=FILE, FOCUS.
	$(call need,-x,CRITEST,the critest of cri-tools)
	$(call install,jq)
	$(SUDO) env FOCUS='$(FOCUS)' MIRROR='$(MIRROR)' LOGS='$(LOGS)' Tests/Release/critest.sh $(CURRENT_PROGRAM) '$(CRITEST)'

check/upgrade: test-deps build ## Four busy nodes and named clusters from an earlier martlet to this one, and back; FORMER=FILE.
	$(call need,-x,FORMER,the martlet of an earlier build)
	$(WITH_TOOLS) Tests/Release/upgrade.sh '$(FORMER)' $(CURRENT_PROGRAM)
	$(WITH_TOOLS) Tests/Release/upgrade-named.sh '$(FORMER)' $(CURRENT_PROGRAM)

LIBRARY_FOLDER ?= $(HOME)/.cache/martlet-library-test

check/library: test-deps build ## The example operator as another package, on Martlet and on KUBERNETES=DIRECTORY.
	Tests/Release/library.sh build '$(LIBRARY_FOLDER)'
	$(WITH_TOOLS) Tests/Release/library.sh run '$(LIBRARY_FOLDER)' $(CURRENT_PROGRAM) $(KUBERNETES)

check/webhooks: test-deps build ## An operator's webhooks with cert-manager; OPERATOR=FILE, CERT_MANAGER=DIRECTORY.
	$(WITH_TOOLS) MARTLET=$$(realpath $$(dirname $(CURRENT_PROGRAM))) OPERATOR='$(OPERATOR)' \
	    CERT_MANAGER='$(CERT_MANAGER)' Tests/Release/webhooks.sh

check/small-machine: test-deps release ## Real CRDs, 20 Helm releases and 30 pods in 256 MB; CRDS=DIRECTORY.
	$(call need,-d,CRDS,a directory of CRDs)
	$(WITH_TOOLS) Tests/Release/small-machine.sh $(RELEASE)/martlet '$(CRDS)'

check/cluster-run: build ## RUNS=200 commands in clusters of their own, a tenth of them killed, leave nothing behind.
	$(call install,jq procps)
	$(SUDO) Tests/Release/cluster-run.sh $(CURRENT_PROGRAM) $(RUNS)

check/outage: test-deps build ## Two workers go on without their control plane for MINUTES=120.
	$(WITH_TOOLS) Tests/Release/outage.sh $(CURRENT_PROGRAM) $(or $(MINUTES),120)

MACHINE_PACKAGES := qemu-system-x86 qemu-utils debootstrap openssh-client e2fsprogs kmod
ON_MACHINES = $(SUDO) env ACCELERATOR=$(ACCELERATOR) Tests/Machines
EVERYTHING = $(if $(SYSTEMS)$(PARTS),,yes)

check/vm: $(if $(DIST),,dist) ## The files of a release on virtual machines; DIST=DIRECTORY, SYSTEMS, PARTS.
	$(call install,$(MACHINE_PACKAGES) qemu-system-arm openssl curl)
	$(if $(SYSTEMS)$(EVERYTHING),$(ON_MACHINES)/systems.sh $(or $(DIST),.build/dist) $(SYSTEMS))
	$(if $(PARTS)$(EVERYTHING),$(ON_MACHINES)/run.sh $(or $(DIST),.build/dist)/martlet_*_amd64.deb $(PARTS))

check/vm-named: package ## Named clusters with and without root, with Docker and Podman, and through a power cut.
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/named-clusters.sh $(STATIC_PROGRAM)

check/vm-storage: package ## A database on csi-driver-nfs and on Longhorn loses its machine; DRIVERS=DIRECTORY.
	$(call need,-d,DRIVERS,the directory that Tests/Machines/storage.sh describes)
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/storage.sh $(STATIC_PROGRAM) '$(DRIVERS)'

check/vm-upgrade: package ## One command upgrades two machines with systemd, and rolls a broken program back.
	$(call install,$(MACHINE_PACKAGES))
	$(ON_MACHINES)/upgrade.sh $(STATIC_PROGRAM)

# --- make stress

SEED ?= 1

stress/chaos: build ## Real clusters go through seeded faults (Tests/Chaos/README.md); SEEDS=1-200.
	$(call install,e2fsprogs strace)
	$(TEST_AS_ROOT) Tests/Chaos/chaos.py --martlet $(CURRENT_PROGRAM) $(call option,--former,FORMER) \
	    $(call option,--shrink,SHRINK) $(or $(SCRIPT),$(call option,--crossing,CROSSINGS),$(SEEDS),$(SEED))

stress/invariants: build ## Four kinds of client make seeded moves on a victim (Tests/Invariants/README.md); SEEDS=1-200.
	$(call install,e2fsprogs openssl)
	$(TEST_AS_ROOT) Tests/Invariants/invariants.py --martlet $(CURRENT_PROGRAM) $(call option,--without,WITHOUT) \
	    $(or $(MOVES),$(SEEDS),$(SEED))

SWIFT_TESTS = MARTLET_TEST_HARNESS=1 $(DEBUG)/martletPackageTests.xctest --testing-library swift-testing
SEED_COUNT = $(or $(SEEDS),$(if $(HOURS),100,1000))
SIMULATE = RAFT_SEED=$$seed RAFT_SEEDS=$(SEED_COUNT) SIMULATION_SEED=$$seed SIMULATION_SEEDS=$(SEED_COUNT) \
    $(SWIFT_TESTS) --no-parallel --filter 'RaftClusterTests|StoreSimulationTests.StoreSimulationTests'

stress/store: test-build ## Raft and the store in SEEDS=1000 simulated clusters from SEED on, or in new ones for HOURS.
ifdef HOURS
	@end=$$(( $$(date +%s) + $$(awk 'BEGIN { print int($(HOURS) * 3600) }') )); seed=$$(date +%s); failed=0; \
	while [ $$(date +%s) -lt $$end ]; do \
	    echo "seeds from $$seed on"; $(SIMULATE) || failed=1; seed=$$(( seed + $(SEED_COUNT) )); done; \
	exit $$failed
else
	seed=$(SEED); $(SIMULATE)
endif

BOUNDS ?= 2,8

stress/volumes: test-build ## The decisions about a volume's copies, for all events within BOUNDS=NODES,LENGTH (2,8).
	VOLUME_BOUNDS=$(BOUNDS) $(SWIFT_TESTS) --filter VolumeCopiesTests.ExhaustiveTests

FUZZ_TARGETS ?= $(shell sed -n 's/^    case \([a-zA-Z0-9]*\)$$/\1/p' Tests/Fuzzing/FuzzTarget.swift)
FUZZ_SECONDS ?= 60

stress/fuzz: prepare ## libFuzzer on each of FUZZ_TARGETS for FUZZ_SECONDS=60. What it finds joins the samples.
	MARTLET_FUZZ=1 $(ALLOCATOR) swift build --force-resolved-versions --sanitize fuzzer --scratch-path .build/fuzz \
	    --product martlet-fuzz
	@for target in $(FUZZ_TARGETS); do \
	    kept=.build/fuzz/corpus/$$target; samples=Tests/FuzzTests/Corpus/$$target; mkdir -p $$kept; echo "$$target"; \
	    SWIFT_BACKTRACE=enable=no FUZZ_TARGET=$$target .build/fuzz/debug/martlet-fuzz -max_total_time=$(FUZZ_SECONDS) \
	        -max_len=4096 -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 -artifact_prefix=$$samples/ $$kept $$samples; \
	done

# --- make compare

.PHONY: $(SUBJECTS:%=compare/%)
$(SUBJECTS:%=compare/%): test-deps build
	$(SUDO) Tests/Comparison/compare.py $(@F) $(or $(SEEDS),0-499) --martlet $(CURRENT_PROGRAM) \
	    --originals '$(or $(ORIGINALS),.)' --answers .build/answers

compare/node: test-deps build ## Disturbed pods, beside the kubelet in KUBERNETES=DIRECTORY; SEEDS=0-149.
	$(SUDO) Tests/NodeComparison/compare.py --martlet $(CURRENT_PROGRAM) $(call option,--kubernetes,KUBERNETES) \
	    $(or $(SEEDS),0-149)

compare/bindings: test-deps test-build ## Volumes and claims, beside the controller manager in KUBERNETES=DIRECTORY; SEEDS=2000-2999.
	$(SUDO) Tests/StorageComparison/bindings.py --martlet $(CURRENT_PROGRAM) --kubernetes '$(KUBERNETES)' \
	    $(or $(SEEDS),2000-2999) > .build/bindings.jsonl
	MARTLET_BINDING_CASES=$(CURDIR)/.build/bindings.jsonl Tests/run.py ControllersTests.BindingOracleTests

compare/x509: test-build ## COUNT=5000 certificate chains and the x509-limbo vectors in LIMBO=FILE, beside Go's verdicts.
	cd Tests/CertificatesTests/Oracle && { go run . chains $$$$ $(or $(COUNT),5000) \
	    $(if $(LIMBO),&& go run . limbo '$(abspath $(LIMBO))'); } > $(CURDIR)/.build/x509.jsonl
	MARTLET_X509_CASES=$(CURDIR)/.build/x509.jsonl Tests/run.py CertificatesTests

compare/openapi: ## The running cluster's API, beside that of a Kubernetes release; OPENAPI=swagger.json.
	$(call need,-r,OPENAPI,the api/openapi-spec/swagger.json of a Kubernetes release)
	@Tests/Harness/compare-openapi.py '$(OPENAPI)' <($(BUILT_PROGRAM) mctl get --raw /openapi/v2)

# --- make bench: Sources/Guide.docc/Benchmarks.md explains the rows. KUBERNETES is a directory with its programs.

BENCH := $(RELEASE)/martlet-bench
# All but scale, soak and pause take these, and KUBERNETES where their line names it.
# FLAGS sets sizes, which martlet-bench lists with --help.
COMPARISON = $(call option,--kubernetes-programs,KUBERNETES) $(call option,--former,FORMER) \
    $(call option,--rounds,ROUNDS) $(call option,--rows,ROWS) --results .build/bench-$(@F).tsv $(FLAGS)
SCRIPT_VARIABLES := QUICK NODES KUBE_PROXY COREDNS ENVTEST CLIENT_GO
BENCH_SCRIPT = $(WITH_TOOLS) $(foreach name,$(SCRIPT_VARIABLES),$(name)='$($(name))') $(BENCH) $(@F) $(COMPARISON)

# These programs are not packaged.
$(BENCH) $(RELEASE)/informer-bench $(RELEASE)/WebsiteOperator: release
	$(SWIFT) build $(RELEASE_FLAGS) --product $(@F)

bench/footprint: $(BENCH) ## The start, the idle costs and the cgroup drivers; KUBERNETES.
	$(BENCH) footprint $(COMPARISON)

bench/store: peers $(BENCH) ## The store beside Debian's etcd; QUICK=1.
	$(BENCH) store $(if $(QUICK),--seconds 1 --restart-keys 100000 --failovers 1,--seconds 10) $(COMPARISON)

bench/api: peers $(BENCH) ## The API server; KUBERNETES, FORMER=FILE, ROWS, ROUNDS, FLAGS, QUICK=1.
	$(BENCH) api $(if $(QUICK),--seconds 0.3 --pods 1000 --large 50 --crowd 1000) \
	    $(if $(filter command,$(origin KUBECONFIG)),--kubeconfig $(KUBECONFIG)) $(call option,--pid,PID) $(COMPARISON)

bench/node: test-deps $(BENCH) ## A node and its runtime, beside containerd; the same variables as for api.
	$(WITH_TOOLS) $(BENCH) node $(if $(QUICK),--pods 5 --cri-together 10 --pulls 1) $(COMPARISON)

bench/scheduler: $(BENCH) ## The scheduler on NODES hollow nodes, beside the process PID on KUBECONFIG's server.
	$(BENCH) scheduler $(call option,--nodes,NODES) $(if $(PID),--kubeconfig $(KUBECONFIG) --pid $(PID)) $(COMPARISON)

bench/scale: $(BENCH) ## The control plane with 5,000 hollow nodes and 150,000 pods; FLAGS, QUICK=1.
	$(BENCH) scale $(if $(QUICK),--nodes 500 --seconds 30) $(FLAGS)

bench/soak: $(BENCH) ## What grows, leaks or gets stuck under churn; MINUTES, RATE, APPLICATIONS, BESIDE=FILE.
	$(SUDO) $(BENCH) soak --rate $(or $(RATE),20) $(call option,--minutes,MINUTES) \
	    $(call option,--applications,APPLICATIONS) $(call option,--beside,BESIDE)

bench/pause: $(BENCH) ## A cluster that is stopped for PAUSE=10 minutes, and starved for STARVE=10.
	$(SUDO) $(BENCH) pause --pause-minutes $(or $(PAUSE),10) --starve-minutes $(or $(STARVE),10)

bench/cli: test-deps $(BENCH) ## mctl beside kubectl, and the dashboard; QUICK=1.
	$(call install,time)
	$(BENCH_SCRIPT)

bench/client: peers $(BENCH) $(RELEASE)/informer-bench $(RELEASE)/WebsiteOperator ## An informer and an operator; KUBERNETES (required), CLIENT_GO=FILE, QUICK=1.
	$(BENCH_SCRIPT)

bench/cluster: peers $(BENCH) ## Joining NODES at once, the pod network, and failovers.
	$(call install,iperf3 iputils-ping)
	$(BENCH_SCRIPT)

bench/tunnel: peers $(BENCH) ## Exec and logs behind NAT, and the pause after a new address.
	$(BENCH_SCRIPT)

bench/develop: peers $(BENCH) ## Named clusters, their copies and envtest; KUBERNETES, ENVTEST=FILE.
	$(BENCH_SCRIPT)

bench/network: peers $(BENCH) ## Services, policies, DNS, ingress and waking; KUBE_PROXY=FILE, COREDNS=FILE, ROWS, QUICK=1.
	$(call install,dnsperf dnsmasq-base)
	$(BENCH_SCRIPT)

bench/scrape: peers $(BENCH) ## A scrape of a node with 100 pods; KUBERNETES.
	$(BENCH_SCRIPT)

bench/tls: peers $(BENCH) ## Idle memory, a TLS connection and a webhook call; FORMER=FILE.
	$(BENCH_SCRIPT)

bench/restore: peers $(BENCH) ## A restore of 1 GiB, and a worker's time to follow; KUBERNETES, QUICK=1.
	$(BENCH_SCRIPT)

HOT_SYMBOLS := Sources/Packaging/hot-symbols.gz

bench/hot-symbols: package ## Record anew which functions a cluster runs. It is due when footprint shows more memory.
	$(SUDO) Tests/Benchmarks/hot-symbols.py $(STATIC_PROGRAM) > $(BUILD)/hot-symbols.new
	gzip -9n < $(BUILD)/hot-symbols.new > $(HOT_SYMBOLS)

# --- Packages and tools

# Other systems have other names for the packages, and their users say when they have installed them.
define install
	@[ -z '$(INSTALLED)' ] || exit 0; \
	grep -qsxE 'ID=(debian|raspbian)' /etc/os-release || { \
	    echo "Only on Debian does make install what it needs. Install your system's equivalents of these packages:"; \
	    printf '  %s\n' $(sort $(1) $(if $(filter test%,$(MAKECMDGOALS)),$(PEERS))); \
	    echo "Then run: make $(MAKECMDGOALS) $(if $(NAME),NAME='$(NAME)' )INSTALLED=1"; \
	    $(if $(filter test%,$(MAKECMDGOALS)),echo "Most tests also download Debian's etcd and kubectl with apt. A privileged container of Debian has that.";) \
	    exit 2; } >&2; \
	missing=(); for p in $(1); do \
	    [ "$$(dpkg-query -W -f '$${db:Status-Status}' $$p 2>/dev/null)" = installed ] || missing+=($$p); done; \
	if [ $${#missing[@]} -gt 0 ]; then \
	    echo "installing $${missing[*]}"; \
	    $(SUDO) apt-get update -q; \
	    $(SUDO) env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$${missing[@]}"; fi
endef

# What the tests and benchmarks try Martlet against. The servers among these would start by themselves where systemd
# runs, on ports that a cluster has, so that only tests get them.
PEERS := age conntrack etcd-client etcd-server containerd skopeo docker-registry curl jq procps python3-websockets \
    python3-dnspython wrk wireguard-go wireguard-tools apparmor openssl python3-venv shellcheck lua-check dbus-daemon \
    tinyproxy-bin chromium-headless-shell chromium-driver python3-selenium fonts-inter e2fsprogs binutils patchelf \
    zstd strace python3-h2

peers: deps
	$(call install,$(PEERS))

.build/tools/bin/kubectl .build/tools/bin/helm: .build/tools/bin/%: Tests/Harness/obtain-%.sh | peers
	$< $@

# Tests expect the words of Debian 12's versions, whichever the machine has.
.build/tools/debian/usr/bin/etcd: | peers
	[ -n "$$(apt-get indextargets)" ] || $(SUDO) apt-get update -q
	tree=$$($(DISTRIBUTION)/debian.py bookworm $(NATIVE) peers kubernetes-client etcd-server etcd-client); \
	    mkdir -p .build/tools && rm -rf .build/tools/debian && ln -sr "$$tree" .build/tools/debian

.build/tools/python/requirements.txt: Tests/Harness/requirements.txt | peers
	/usr/bin/python3 -m venv --clear $(@D)
	$(@D)/bin/python -m pip install --quiet --disable-pip-version-check --use-pep517 --requirement $<
	cp $< $@

# --- The dashboard's files

# A browser loads the modules much sooner as one file. Debian 12's esbuild cannot read nested CSS.
.build/web/main.js: $(shell find $(WEB)) | deps
	$(call install,esbuild)
	@esbuild $(WEB)/main.js --bundle --format=esm --minify-whitespace --log-level=warning --outfile=$@
	@sed 's|@import "\(.*\)";|$(WEB)/styles/\1|' $(WEB)/styles/main.css | xargs cat > $(@D)/main.css

# The libraries of the terminal and the editor are Debian 13's, since Debian 12's xterm.js does not run in a browser.
.build/web/libraries: | deps
	[ -n "$$(apt-get indextargets)" ] || $(SUDO) apt-get update -q
	tree=$$($(DISTRIBUTION)/debian.py trixie $(NATIVE) web libjs-codemirror libjs-xterm node-js-yaml); \
	    mkdir -p $(@D) && ln -sfnr "$$tree" $@

# A first look at Martlet does without both, and so do other systems than Debian. Once they are there, all builds use them.
WANTS_WEB_FILES := $(wildcard .build/web/libraries)$(if $(INSTALLED),,$(filter-out up example build,$(MAKECMDGOALS)))
WEB_FILES := $(if $(WANTS_WEB_FILES),.build/web/main.js .build/web/libraries)

# --- The compilers and their flags

# The toolchain of releases. Run `make test-release` before changing it, since an optimizer can have bugs of its own.
SWIFT_VERSION := $(file < .swift-version)
# It has no libraries for the other architecture, which Debian's build of this version compiles.
CROSS_SWIFT_VERSION := 6.2.3
find_toolchain = $(shell PATH='$(PATH)' swiftc -print-target-info | sed -n 's|.*"runtimeResourcePath": "\(.*\)/lib/swift".*|\1|p')
# It is looked up at its first use, since some targets need no Swift.
TOOLCHAIN = $(eval TOOLCHAIN := $(find_toolchain))$(TOOLCHAIN)
# All clones of a user share what has been compiled and linted.
MARTLET_CACHE ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/martlet
# The package manager calls the compilers through Sources/Packaging/Compilers/launcher.py.
LAUNCHERS := $(CURDIR)/$(BUILD)/toolchain/bin
COMPILERS = $(TOOLCHAIN)/bin
# The compiler spends an eighth of its time in glibc's allocator, and little in this one. The programs do not link it.
ALLOCATOR := LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always,metadata_thp:always
# The package manager evaluates all manifests again when the environment changes, as make's own variables do.
SWIFT = env -u MAKEFLAGS -u MAKELEVEL -u MFLAGS -u SHLVL -u NAME $(ALLOCATOR) \
    MARTLET_CACHE='$(MARTLET_CACHE)' MARTLET_TOOLCHAIN='$(COMPILERS)' \
    SWIFT_EXEC='$(LAUNCHERS)/swiftc' CC='$(LAUNCHERS)/clang' SWIFT_EXEC_MANIFEST='$(TOOLCHAIN)/bin/swiftc' swift

COMMON_FLAGS := --force-resolved-versions -Xcc '-I$(CURDIR)/$(BUILD)/headers'
# Of what debuggers can know, the lines are enough. The package manager puts its own -g after any -Xcc flag, so that
# only its own option spares the C sources theirs.
COMMON_FLAGS += -debug-info-format none -Xswiftc -gline-tables-only
# Package.swift explains this workaround, which a manifest cannot apply to its dependencies.
COMMON_FLAGS += -Xswiftc -Xllvm -Xswiftc $(shell grep -o -- '-dse-[a-z-]*=[0-9]*' Package.swift)
# Headers of the C++ library, precompiled once for each level of optimization.
PRECOMPILE = '$(TOOLCHAIN)/bin/clang' -x c++-header -std=c++17 -fPIC -fblocks -fpch-instantiate-templates \
    -Xclang -fno-pch-timestamp '$(CURDIR)/Sources/Packaging/precompiled.h'
precompiled = -Xcxx -include-pch -Xcxx '$(CURDIR)/$(BUILD)/headers/$(1).pch'
# The index, and the compiler's checks of its own output, would take a fourth of the build's time.
DEBUG_FLAGS := --scratch-path $(BUILD) $(COMMON_FLAGS) $(call precompiled,O0) --disable-index-store \
    -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none
# The Swift runtime is linked in, so that the programs run where there is no toolchain.
OPTIMIZED_FLAGS := -c release --static-swift-stdlib $(COMMON_FLAGS)
# With a section for each function the linker drops the unused ones, and puts those that every cluster runs side by side.
OPTIMIZED_FLAGS += -Xswiftc -Xfrontend -Xswiftc -function-sections -Xcxx -ffunction-sections
RELEASE_FLAGS := --scratch-path $(BUILD) $(OPTIMIZED_FLAGS) $(call precompiled,O2) \
    -Xlinker '--symbol-ordering-file=$(CURDIR)/$(BUILD)/hot-symbols' -Xlinker --no-warn-symbol-ordering \
    -Xlinker '--script=$(CURDIR)/Sources/Packaging/unnamed-functions.ld'

# $(call write_header,FILE,DEFINITION) leaves a header alone that has this text, so that nothing is compiled again.
write_header = @line="\#define $(2)"; grep -qsxF "$$line" $(BUILD)/headers/$(1) || echo "$$line" > $(BUILD)/headers/$(1)
COMMIT = $(shell git describe --always --dirty --abbrev=12 --exclude '*' 2>/dev/null || echo unknown)

# What every build needs first: the launchers, the dependencies' versions, and the commit for `martlet version`.
prepare: deps $(WEB_FILES)
	@command -v swiftc > /dev/null || \
	    { echo 'Install Swift $(SWIFT_VERSION), and put it on the PATH or into /opt/swift.' >&2; exit 2; }
	@mkdir -p '$(LAUNCHERS)' $(BUILD)/headers && ln -sfn '$(TOOLCHAIN)/lib' $(BUILD)/toolchain/lib
	@for name in swiftc clang; do \
	    printf '#!/bin/sh\nexec "%s" %s "$$@"\n' '$(CURDIR)/Sources/Packaging/Compilers/launcher.py' $$name | \
	    install /dev/stdin '$(LAUNCHERS)'/$$name; done
	@MARTLET_CACHE='$(MARTLET_CACHE)' Sources/Packaging/Compilers/cache.py
	$(call write_header,martlet_build.h,MARTLET_COMMIT \"$(COMMIT)\")
	$(call write_header,martlet_web.h,MARTLET_WEB_IS_BUNDLED $(if $(WEB_FILES),1,0))

fixed-swift: prepare
	@[[ "$$(swiftc --version 2>&1)" = *'version $(SWIFT_VERSION) '* ]] || { echo "Optimized builds need Swift" \
	    "$(SWIFT_VERSION). To try another, run make test-release SWIFT_VERSION=ITS-VERSION." >&2; exit 2; }

# Made at each build, in a second, as the headers of a new libstdc++ may have old dates.
$(BUILD)/headers/%.pch: prepare
	@$(PRECOMPILE) -$* -o $@

# The package manager does not know that the program's layout depends on these.
$(BUILD)/hot-symbols: $(HOT_SYMBOLS) Sources/Packaging/unnamed-functions.ld
	@mkdir -p $(@D) && rm -f $(RELEASE)/martlet && gzip -dc $< > $@

CROSS := $(CURDIR)/.build/cross
CROSS_TRIPLE := $(if $(filter arm64,$(FOREIGN)),aarch64,x86_64)-unknown-linux-gnu

# The optimized programs for the other architecture.
cross: COMPILERS = $(CROSS)/bin
cross: fixed-swift
	$(call install,$(DIST_PACKAGES))
	MARTLET_TOOLCHAIN='$(TOOLCHAIN)/bin' $(DISTRIBUTION)/toolchain.py $(FOREIGN) $(CROSS_SWIFT_VERSION)
	@$(PRECOMPILE) -O2 --target=$(CROSS_TRIPLE) --sysroot '$(CROSS)/sysroot' -o $(BUILD)/headers/cross.pch
	for product in $(PRODUCTS); do PKG_CONFIG_SYSROOT_DIR='$(CROSS)/sysroot' $(SWIFT) build $(OPTIMIZED_FLAGS) \
	    -Xcxx -fPIC $(call precompiled,cross) --scratch-path '$(CROSS)' --triple $(CROSS_TRIPLE) \
	    --sdk '$(CROSS)/sysroot' --product $$product; done
