# `make demo` and `make test` are all that a clean clone needs; `make help` lists the rest.
.DEFAULT_GOAL := help
.PHONY: deps-demo deps-deb deps-monitoring deps-runner publish-demo $(shell awk -F ':' '/^[a-z-]+:.*## / { print $$1 }' Makefile)

# Several checkouts may build at the same time: no build server is left behind to mix them up.
export MSBUILDDISABLENODEREUSE := 1
export DOTNET_CLI_TELEMETRY_OPTOUT := 1
export DOTNET_NOLOGO := 1
# The compiler ends before the profiles that .NET gathers of it have paid off.
export DOTNET_TieredPGO := 0

LAB_PROGRAM := dotnet artifacts/publish/Lab/release/lab.dll
MACHINE_TESTS := artifacts/bin/EndToEnd.Tests/debug/EndToEnd.Tests --filter-class "*.MachineTests.*" --output detailed

help: ## List the everyday targets.
	@for target in demo up down build test test-changed format docs deb install clean help-all; do \
	    awk -F ':.*## ' -v target=$$target '$$1 == target { printf "  make %-16s %s\n", $$1, $$2 }' Makefile; \
	done

help-all: ## List all targets.
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

deps: ## Install the Debian packages that are missing, or say which.
	@packaging/deps all

deps-demo:
	@packaging/deps demo $(if $(filter etcd,$(STORE)),etcd-server)

deps-runner:
	@packaging/deps python3

deps-monitoring:
	@packaging/deps demo prometheus

build: ## Build everything but the benchmarks.
	dotnet build Microkernel.sln

build-benchmarks: ## Build the benchmarks; each has a script `run` in bench/.
	for project in bench/*/*.csproj; do dotnet build $$project || exit; done

simulate: publish ## Simulate clusters under faults: SEEDS=1000000 of them, or REPLAY=SEED of a failure.
	@$(LAB_PROGRAM) simulate \
		$(if $(SEEDS),--seeds $(SEEDS)) $(if $(FIRST),--first $(FIRST)) $(if $(REPLAY),--replay $(REPLAY)) \
		$(if $(DEFECT),--defect $(DEFECT)) $(if $(VOTERS),--voters $(VOTERS)) $(if $(PAUSE),--pause $(PAUSE)) \
		$(if $(WILD_CLOCKS),--wild-clocks $(WILD_CLOCKS)) \
		$(if $(OVERLOAD),--overload $(OVERLOAD)) $(if $(AIM),--aim $(AIM))

simulate-cluster: publish ## Simulate whole cluster managers: SEEDS=100000 of them, or REPLAY=SEED of a failure, HOSTS=2.
	@$(LAB_PROGRAM) simulate cluster \
		$(if $(SEEDS),--seeds $(SEEDS)) $(if $(FIRST),--first $(FIRST)) $(if $(REPLAY),--replay $(REPLAY)) \
		$(if $(HOSTS),--hosts $(HOSTS)) $(if $(HAZARDS),--hazards $(HAZARDS)) $(if $(AIM),--aim $(AIM)) \
		$(if $(MISTAKE),--mistake $(MISTAKE)) $(if $(KEEP_GOING),--keep-going)

simulate-planted: publish ## Count how many of SEEDS=100 fresh seeds find each planted defect, or those in ONLY.
	@$(LAB_PROGRAM) simulate planted $(ONLY) --count --seeds $(or $(SEEDS),100) $(if $(FIRST),--first $(FIRST))

history: deps-demo publish ## Torment three real cores for SECONDS=60, and write what clients saw to HISTORY=FILE.
	@$(LAB_PROGRAM) torture \
		$(if $(SECONDS),--seconds $(SECONDS)) $(if $(SEED),--seed $(SEED)) $(if $(HISTORY),--history $(HISTORY))

chaos: deps publish ## Break three real nodes in every way for MINUTES=3, drawn from SEED=1 (docs/laboratory.md).
	@$(LAB_PROGRAM) chaos \
		$(if $(MINUTES),--minutes $(MINUTES)) $(if $(ROUNDS),--rounds $(ROUNDS)) $(if $(SEED),--seed $(SEED)) \
		$(if $(FIRST),--first $(FIRST)) $(if $(ROUND),--round $(ROUND)) \
		$(if $(LOAD),--load $(LOAD)) $(if $(FAULTS),--faults "$(FAULTS)") $(if $(OTHER_CORE),--other-core $(OTHER_CORE))

soak: deps publish ## Keep three real nodes busy for MINUTES=120, and look for leaks (docs/laboratory.md).
	@$(LAB_PROGRAM) soak $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED))

year: publish ## Play EVENTS=64 events of an ordinary year on one pair, drawn from SEED=1, or those in ONLY; STACK=storage on DRBD.
	@packaging/deps demo systemd-container mmdebstrap debhelper openipmi openssh-client python3-psycopg2
	@$(if $(filter storage,$(STACK)),programs=$$(packaging/dist) && MICROKERNEL_PROGRAMS=$$programs) tests/year/run \
		$(if $(STACK),--stack $(STACK)) $(if $(SEED),--seed $(SEED)) $(if $(EVENTS),--events $(EVENTS)) $(ONLY)

test: deps-runner ## The quick tier: checks, unit tests, scenarios, some seeds and a few stories on clusters; the last line counts.
	@tests/run quick

test-full: deps-runner ## All other tests, for hours; continues an interrupted run. PARTS="fencing etcd" runs only these.
	@tests/run $(or $(PARTS),--all) $(if $(BASE),--base $(BASE)) $(if $(WITHIN),--within $(WITHIN))

release-check: deps-runner ## Test each guarantee and driver once, with the programs of the packages; PARTS="..." repeats some.
	@tests/run --release $(PARTS)

test-report: deps-runner ## Show which parts this commit has passed; BASE=COMMIT includes results since that commit.
	@tests/run --report $(if $(BASE),--base $(BASE))

test-changed: deps-runner ## The parts that your changes touch, or those since BASE=COMMIT; WITHIN=MINUTES runs what fits.
	@tests/run --changed $(if $(BASE),--base $(BASE)) $(if $(WITHIN),--within $(WITHIN))

test-parts: deps-runner ## List the parts of `make test-full`.
	@tests/run --list --all

cuts: deps-demo publish ## Cut the network between two nodes CUTS=100 times: one survives each time; half an hour.
	dotnet build tests/EndToEnd.Tests
	MICROKERNEL_CUTS=$(or $(CUTS),100) artifacts/bin/EndToEnd.Tests/debug/EndToEnd.Tests \
		--filter-method "*Networks_CutAgainAndAgain*" --output detailed

arbiter-cuts: ## The same CUTS=50 times with each back end of the arbiter, on virtual machines with watchdogs; over an hour.
	MICROKERNEL_CUTS=$(or $(CUTS),50) $(MAKE) lab-test ONLY=Networks_CutAgainAndAgain_OneHostSurvives

appliance-rounds: ## Cut the power of each host of a RAID 1 and a RAID 5 in turn, ROUNDS=2 times around; half an hour.
	MICROKERNEL_ROUNDS=$(or $(ROUNDS),2) $(MAKE) lab-test ONLY=Rounds_EachHostLosesPowerInTurn

night: deps-demo publish ## Play a night of 20 failures, and find each cause with mkctl; three minutes.
	dotnet build tests/EndToEnd.Tests
	MICROKERNEL_NIGHT_ROUNDS=3 artifacts/bin/EndToEnd.Tests/debug/EndToEnd.Tests --filter-class "*PlayedNightTests" --output detailed

lab-image: deps publish ## Build the image of the lab's virtual machines, once; it is kept in ~/.cache/microkernel-lab.
	@$(LAB_PROGRAM) image

lab-test: deps publish build ## Test on virtual machines, for hours; ONLY=NAME runs the tests of that name.
	@programs=$$(packaging/dist) && MICROKERNEL_PROGRAMS=$$programs $(MACHINE_TESTS) --explicit on \
		$(if $(ONLY),--filter-method "*$(ONLY)*")

released: deps-runner ## Open each release's data, and upgrade a running cluster of the last one; some minutes.
	@tests/run released released-programs

released-names: ## Write down what users of the released VERSION=COMMIT rely on (tests/Released).
	@test -n "$(VERSION)" || { echo "usage: make released-names VERSION=COMMIT"; exit 2; }
	dotnet build tests/EndToEnd.Tests
	RELEASED_WRITE=$(VERSION) artifacts/bin/EndToEnd.Tests/debug/EndToEnd.Tests --filter-class "*NamesTests"
	npx --yes @bufbuild/buf@1.76.0 build --exclude-source-info --output tests/Released/$(VERSION)/api.binpb

swap-load: ## 100 swaps of a driver with 1,000 operations in flight; some minutes.
	dotnet build tests/Core.Tests
	MICROKERNEL_SWAP_OPERATIONS=1000 MICROKERNEL_SWAP_COUNT=100 \
		artifacts/bin/Core.Tests/debug/Core.Tests --filter-class "*SwapLoadTests" --output detailed

format: ## Bring the sources into the house style.
	dotnet format Microkernel.sln
	npx --yes @bufbuild/buf@1.76.0 format --write

docs: publish ## Write the generated reference pages, and build the manual as a searchable site: artifacts/site.
	@packaging/deps python3 python3-grpcio python3-protobuf protobuf-compiler libprotobuf-dev \
		mkdocs mkdocs-material python3-pymdownx
	@docs/generate write
	@docs/build-site

proto-lint: ## Check the protos, also against those of released versions.
	@tests/protos

console: deps-runner ## Build the console for browsers, which the nodes of `make up` serve; it takes packages from the npm registry.
	@packaging/build-console

publish: ## Publish the daemons and mkctl to artifacts/publish.
	@packaging/publish

deps-deb:
	@packaging/deps debhelper help2man gcc libc6-dev python3 $(filter arm64,$(ARCH))

deb: deps-deb ## Build the Debian packages: artifacts/deb/*.deb; with ARCH=arm64, artifacts/arm64/deb/*.deb.
	@packaging/build-deb

install: ## Build the Debian packages, and install a complete node on this host; as root.
	@test "$$(id -u)" = 0 || { echo "Only root can install packages: run 'sudo make install'."; exit 1; }
	@$(MAKE) --no-print-directory deb
	@packaging/install

sysroot: ## Download Debian 11's C library, so that the packages built afterwards suit older systems too.
	@packaging/deps mmdebstrap
	@packaging/sysroot

deb-test: deb publish ## Install the packages into a clean Debian 12 and 13, check them there, and run the demo from them.
	@packaging/deps lintian mmdebstrap
	@packaging/lint deb
	@packaging/test-packages deb bookworm
	@packaging/test-packages deb trixie

rpm: deb ## Build the RPM packages: artifacts/rpm/*.rpm.
	@packaging/deps python3 rpm
	@packaging/build-rpm

rpm-test: sysroot rpm publish ## Install them by rpm into a root with an old C library, check them there, and run the demo from them.
	@packaging/deps rpmlint
	@packaging/lint rpm
	@packaging/test-packages rpm bullseye

repository: rpm ## Lay the packages out for apt and dnf, signed with gpg's KEY=FINGERPRINT: artifacts/repository.
	@packaging/deps apt-utils createrepo-c gpg
	@packaging/build-repository $(KEY)

libraries: ## Build the packages for programmers, for NuGet, pip and npm: artifacts/libraries.
	@packaging/deps libraries
	@packaging/build-libraries

ansible: ## Build the collection for Ansible: artifacts/ansible.
	@packaging/deps ansible-core
	@packaging/build-ansible

publish-demo:
	@packaging/publish --demo

demo: deps-runner ## Fail an imported cluster over, and time it; STORE=etcd on etcd.
	@$(MAKE) --no-print-directory --jobs=2 deps-demo publish-demo
	@packaging/demo $(if $(STORE),--store $(STORE))

up: deps-demo publish ## The same cluster, left running to play with.
	@$(LAB_PROGRAM) up

monitoring-demo: deps-monitoring up ## Prometheus with our rules, against the cluster of `make up`; Ctrl-C ends it.
	@monitoring/demo

down: ## Take down what `make up` left running.
	@if [ -e artifacts/publish/Lab/release/lab.dll ]; then $(LAB_PROGRAM) down; fi

fuzz: ## Fuzz every parser of outside input for MINUTES=n (default 10), anew each day; FUZZ_SEED=n repeats one.
	dotnet build tests/EndToEnd.Tests
	FUZZ_MINUTES=$(or $(MINUTES),10) FUZZ_SEED=$(or $(FUZZ_SEED),$(shell date +%Y%m%d)) FUZZ_FINDINGS=artifacts \
		artifacts/bin/EndToEnd.Tests/debug/EndToEnd.Tests --filter-class "*.FuzzTests"

lock: ## Write packages.lock: every package that is restored, with its hash.
	for project in Microkernel.sln bench/*/*.csproj; do dotnet restore $$project || exit; done
	@packaging/supply-chain lock

lock-check: ## Fail where a restored package is not in packages.lock.
	@packaging/supply-chain check

vulnerable: ## Ask the registry for known vulnerabilities of what is used, where it answers.
	@packaging/supply-chain vulnerable

sbom: ## List what the programs contain: artifacts/sbom/microkernel.cdx.json (CycloneDX).
	@packaging/supply-chain sbom

reproducible: ## Build the release programs twice, in two directories, and compare every file.
	@packaging/reproducible

release: deps-deb ## Build the release of this commit twice, with the same bytes: artifacts/release.
	@packaging/deps python3 rpm libraries ansible-core mmdebstrap arm64
	@packaging/reproducible packaging/build-release artifacts/release

clean: down ## Remove everything that was built.
	rm -rf artifacts
