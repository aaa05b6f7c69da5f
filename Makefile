# Tertulia's workshop. `make help` lists what there is.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:
MAKEFLAGS += --no-print-directory

COMMIT ?= $(shell .ci/commit)
FUZZTIME ?= 30s
SHOT ?= docs/window.png
N ?= 30000
BENCHTIME ?= 300ms
LARGEST ?= 100000
PAGE := internal/web/page
# Fresh worlds of the simulator begin at another seed with each change.
SEED ?= $(shell echo $$(( 0x$$(git rev-parse --short=7 HEAD^{tree} 2>/dev/null || echo 1) + 1000000 )))

# Three builds share one set of flags, so that each package is compiled once for
# each: the window (cgo, x11), everything else (no cgo), and the race tests.
export GOFLAGS := -trimpath -buildvcs=false
LDFLAGS := -X main.commit=$(COMMIT)
PLAIN := CGO_ENABLED=0
# The compiler is guided by a profile only for the programs that people keep, and for the comparisons with other
# programs. A guided build compiles every package again, which would add minutes to the tests. PGO=off skips it.
PGO := off
install compare compare-jami: PGO := packaging/cpu.pgo
# With fewer garbage collections, the compiler and the tests take less time and more memory.
LESS_GC := GOGC=400 GOMEMLIMIT=2GiB
LINT := $(PLAIN) go tool -modfile=.ci/tools.mod golangci-lint

# The tests of each package run in a network of their own. They skip vet, which is part of the linter.
OFFLINE := -exec "'$(CURDIR)/.ci/offline'"
UNIT := $(PLAIN) $(LESS_GC) go test -vet=off $(OFFLINE) -tags ci -timeout 20m
# More tests run at once than there are processors, because some of them wait.
BUSY := -p $$(($$(getconf _NPROCESSORS_ONLN) + 1)) -parallel 4
# SQLite's generated code is not instrumented, because that more than doubles the time. Its driver is, so a
# connection that two goroutines share is still detected.
RACEFLAGS := -race -gcflags=github.com/ncruces/go-sqlite3-wasm/...=-race=false
RACE := CGO_ENABLED=1 GOGC=200 go test -vet=off $(OFFLINE) $(RACEFLAGS) -tags ci -timeout 45m
E2E := $(PLAIN) E2E_DESKTOP=$(CURDIR)/bin/tertulia E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless E2E_EMPTY=$(CURDIR)/bin/empty-window \
	.ci/test-with-retry -vet=off $(OFFLINE) -tags 'ci e2e' -count=1 -timeout 40m -artifacts -outputdir $(CURDIR)/bin
HOMES := $(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless \
	go test -vet=off $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 0 ./e2e -home-log '$(LOG)'
WEEKS := $(UNIT) -count=1 -timeout 0 -artifacts -outputdir $(CURDIR)/bin ./node/internal/weeks
BRIEF := grep -v '^ *\(=== \|--- PASS\)'

# The end-to-end tests of `make test`, by the beginnings of their names. They need only the headless program.
SHORT_E2E := ThreeHundredMessages|NothingSentIsLost|KilledClientResends|LockedDataNeedsPassphrase
# Those of `make check`.
MAIN_E2E := $(shell echo FirstRunJoins WindowSupportsEverydayUse APhoneScansTheCode LeaderFailureUnderLoad LamportAllWriteAtOnce \
	ChangesMadeWhileDisconnected AFileArrivesByteForByte AnAdministratorLetsNewcomersIn DataAndPeersOfEvery TwoHomesMeetByALink | tr ' ' '|')

.PHONY: help run three quick check nightly compat cross test race e2e sim weeks rotas years weeks-mutants storm homes absent mailbox history build bin/tertulia bin/tertulia-headless bin/empty-window \
	install uninstall short-tests short-e2e unit-tests pure-tests sim-tests newest-compat long-tests long-weeks main-e2e other-e2e race-build long-race cross-vet \
	shot shots phone-shots lab-shots lab-steps generate generated lint page-tools vet fuzz model bench compare profile compare-jami transfer classroom rest phones anywhere vote seats scroll measure size vuln dist dist-test dist-again clean

##@ Every day

run: ## install what building lacks, build, open the window (without a display: start a node)
	@.ci/need-go
	@.ci/start

three: bin/tertulia-headless ## three nodes on this machine, to talk to each other
	@.ci/three

build: bin/tertulia bin/tertulia-headless ## build both programs into bin

# Without animations: for a blinking cursor the toolkit paints the whole window 12
# times a second.
bin/tertulia:
	@.ci/need-go
	CGO_ENABLED=1 go build -pgo=$(PGO) -tags 'x11 no_animations' -ldflags '$(LDFLAGS)' -o $@ .

bin/tertulia-headless:
	@.ci/need-go
	$(PLAIN) go build -pgo=$(PGO) -tags nogui -ldflags '$(LDFLAGS)' -o $@ .

# What the toolkit costs without us: tests and measure hold the window against it.
bin/empty-window:
	CGO_ENABLED=1 go build -tags 'x11 no_animations' -o $@ ./.ci/empty-window

# CI is cleared so that a test that lacks root or a tool is skipped on any machine.
test: ## the short tests of every package, and real processes that talk and are killed; needs only Go
	@.ci/need-go
	@CI= $(MAKE) short-tests short-e2e

short-tests:
	$(UNIT) $(BUSY) -short ./...

short-e2e: bin/tertulia-headless
	$(E2E) -run '^Test($(SHORT_E2E))' ./e2e

quick: bin/tertulia-headless lint short-tests ## for every commit: build, vet, lint, unit tests, fuzz corpora

generate: ## make the Go code of the API's schema, the page's message types, and the bundles of the page for phones and of the lab
	.ci/generate

generated: # fails when the generated files are not current
	.ci/generate --check

install: build ## put both programs, the desktop entry, icons, manual pages and completions under PREFIX (/usr/local)
	@packaging/install add

uninstall: ## remove them from PREFIX
	@packaging/install remove

clean: ## remove what was built
	rm -rf bin build .cache dist

help: ## list these commands
	@awk -F ':.*## ' '/^##@ / { print "\n" substr($$0, 5) } /^[a-z0-9-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' Makefile

##@ Checks

check: ## what CI runs after make test: lint, the simulator, the newest release, and the main path in a window and a browser
	@.ci/need-go
	@.ci/packages test
	@$(MAKE) page-tools & $(LESS_GC) $(MAKE) build; wait $$!
	@.ci/make-parallel 'main-e2e newest-compat' 'lint generated sim-tests'

# Storage comes first: what its tests do to the disk looks like a fault to a node that runs in real time.
unit-tests:
	$(UNIT) ./storage/... ./p2p/...
	$(UNIT) -parallel 4 $$(.ci/list others)

# The time-outs of these two targets are long because they yield the processor to all else.
pure-tests:
	$(UNIT) -timeout 1h $$(.ci/list pure)

sim-tests:
	@echo 'simulator: pinned worlds and mutants, then 100 fresh worlds from seed $(SEED)'
	$(UNIT) -timeout 1h -v -count=1 ./ordering/sim -run 'Test(Sim|Corpus|Mutants)$$' -worlds 100 -from $(SEED) | $(BRIEF)

main-e2e: page-tools
	$(E2E) -run '^Test($(MAIN_E2E))' ./e2e

nightly: export TEST_NO_FLAKES := 1
nightly: build ## all tests at full size and end to end, every release, the race detector, 5,000 worlds, 500 weeks, rotas, other systems; a flaky test fails it
	@.ci/packages check
	@.ci/make-parallel 'unit-tests main-e2e other-e2e compat long-race' 'race-build cross cross-vet pure-tests long-tests long-weeks'

long-weeks:
	@$(MAKE) weeks N=500
	@$(MAKE) rotas
	@$(MAKE) years

long-tests:
	TEST_LONG=1 $(UNIT) -timeout 1h $$(.ci/list long)
	TEST_LONG=1 $(UNIT) -timeout 2h -v -count=1 ./ordering/sim -worlds 5000 -from $$(($(SEED) + 100)) | $(BRIEF)

# The last line is for the end-to-end tests of p2p.
long-race:
	TEST_LONG=1 $(RACE) -p 1 $$(.ci/list race)
	CGO_ENABLED=1 .ci/test-with-retry -vet=off $(OFFLINE) $(RACEFLAGS) -tags 'ci e2e' -run Process ./p2p

other-e2e: bin/empty-window page-tools
	$(E2E) -timeout 1h -skip '^Test($(MAIN_E2E))' ./e2e

lint: page-tools ## the linters of .golangci.yml, which include go vet, tsc and Biome for the page, and flake8 and mypy
	@.ci/packages lint
	flake8 e2e/testdata/dht.py
	mypy --strict --cache-dir .cache/mypy e2e/testdata/dht.py
	$(LINT) run --allow-parallel-runners ./...
	cd $(PAGE) && npm run --silent check

vet:
	$(PLAIN) go vet -tags 'ci e2e dist' ./...

# The page's checkers and the drivers of its tests. Building needs none of them.
page-tools:
	@command -v npm >/dev/null || { echo "The page for phones is checked with npm: install Node.js 26 or later." >&2; exit 1; }
	@cd $(PAGE) && { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci; }

# Storage is apart from the nodes, again because of the disk.
race: ## the short tests of the packages that use goroutines or locks, under the race detector
	$(RACE) -short $$(.ci/list race | grep -E '^./(storage|p2p)')
	$(RACE) -short -parallel 4 $$(.ci/list race | grep -vE '^./(storage|p2p)')

# Compiles for the race detector ahead of its tests, without linking.
race-build:
	CGO_ENABLED=1 $(LESS_GC) go list -export -test -deps $(RACEFLAGS) -tags ci $$(.ci/list race) >/dev/null

e2e: build bin/empty-window ## the end-to-end tests, the window under Xvfb and the page in browsers included; RUN=regexp for some
	@.ci/packages check
	@$(MAKE) page-tools
	$(E2E) -timeout 1h -run '$(RUN)' ./e2e

compat: bin/tertulia-headless ## build each release from the git history, and check the two promises of docs/compatibility.md
	@.ci/compat

newest-compat: bin/tertulia-headless
	@NEWEST=1 .ci/compat

cross: ## compile the code for Windows and macOS
	@$(LESS_GC) .ci/cross

cross-vet:
	@VET=1 .ci/cross

vuln: ## known vulnerabilities of what this uses (asks vuln.go.dev)
	$(PLAIN) go run golang.org/x/vuln/cmd/govulncheck@latest -tags nogui ./...

size: ## lines, large packages and types, cycles of files, long functions and files, tests aside; of the tree in DIR
	@$(PLAIN) go run ./.ci/size $(DIR)

##@ Searching for faults

sim: ## N (30000) worlds of the simulator from SEED, or a hunt for MUTANT=name; MODE=leader|lamport|mixed; MAILBOXES=1
	$(PLAIN) go test -tags ci -v -count=1 -timeout 24h ./ordering/sim -run 'TestSim$$' -worlds=$(N) -from=$(SEED) \
		$(if $(MUTANT),-mutant=$(MUTANT)) $(if $(MODE),-mode=$(MODE)) $(if $(MAILBOXES),-mailboxes)

weeks: N = 100
weeks: ## N (100) stories of simulated weeks from SEED, or the one in the file STORY, with LOG=debug if you like
	@mkdir -p bin
	$(WEEKS) $(if $(STORY),-v -run 'TestStory$$' -story $(abspath $(STORY)) -log '$(LOG)',-run 'TestWeeks$$' -seeds $(N) -from $(SEED))

rotas: N = 100
rotas: SHIFTS = 4
rotas: ## stories with at most two computers on: all small ones of up to SHIFTS (4) shifts, and N (100) long ones from SEED
	@mkdir -p bin
	$(WEEKS) -run 'Test(Small|Long)Rotas$$' -shifts $(SHIFTS) -seeds $(N) -from $(SEED)

years: N = 100
years: ## N (100) stories from SEED in which computers are replaced, lost, copied and carried around
	@mkdir -p bin
	$(WEEKS) -run 'TestYears$$' -seeds $(N) -from $(SEED)

weeks-mutants: ## check that the simulated weeks notice deliberate bugs in the node
	@mkdir -p bin
	TEST_LONG=1 $(WEEKS) -v -run TestWeeksCatchMutants | $(BRIEF)

storm: N = 50
storm: bin/tertulia-headless ## N (50) schedules of faults for five real nodes, from SEED; FAULTS=kill,cut for only these; JOBS (1) side by side
	@.ci/packages test
	@.ci/storm $(N) $(SEED) '$(FAULTS)' $(JOBS)

homes: N = 20
homes: bin/tertulia-headless ## N (20) joins for each pair of kinds of home, JOBS (24) at once; PAIRS='plain-double|upnp-' for some; SILENT (58) percent of the DHT's contacts; LOG=debug; as root
	@.ci/packages test
	$(HOMES) -run '^TestMeasureHomes$$' -homes $(N) -pairs '$(PAIRS)' $(if $(JOBS),-jobs $(JOBS)) $(if $(SILENT),-silent $(SILENT)) | $(BRIEF)

fuzz: ## every fuzz target for FUZZTIME (30s)
	@.ci/fuzz $(FUZZTIME)

model: ## the model of the Lamport epochs, with SPIN
	@.ci/model

##@ Screenshots

shot: build ## a picture of the real window, in SHOT (docs/window.png)
	@.ci/packages test
	@.ci/shot $(SHOT)

shots: build ## pictures of every view, light and dark, in both languages, and sheets of them, in build/shots
	@.ci/packages test
	@.ci/shots build/shots

phone-shots: bin/tertulia-headless ## the same of the page for phones, in build/phone-shots; as root
	@.ci/packages test
	@$(MAKE) page-tools
	E2E_SHOTS=$(CURDIR)/build/phone-shots $(E2E) -run '^TestShotsOfThePage$$' ./e2e

lab-shots: bin/tertulia-headless page-tools ## pictures of the lab's lessons and dialogs, in build/lab-shots, and docs/lab.png; as root
	E2E_SHOTS=$(CURDIR)/build/lab-shots $(E2E) -run '^TestShotsOfTheLab$$' ./e2e
	cp build/lab-shots/lab.png docs/lab.png

##@ Measurements

bench: ## the benchmarks, some minutes; a room of 1,000,000 messages too with LARGEST=1000000
	$(PLAIN) go test -tags ci -run '^$$' -bench . -benchtime $(BENCHTIME) -benchmem -timeout 20m $$($(PLAIN) go list -tags ci ./... | grep -v /node$$)
	$(PLAIN) go test ./node -tags ci -run '^$$' -bench . -benchtime $(BENCHTIME) -benchmem -timeout 40m -largest $(LARGEST)

compare: N = 5
compare: bin/tertulia-headless ## N (5) rounds of Tertulia, etcd and NATS side by side, a quarter of an hour; ONLY="leader lamport readers etcd nats"
	cd bench && $(PLAIN) go build -o ../bin/compare .
	bin/compare -rounds $(N) $(ONLY)

compare-jami: bin/tertulia-headless ## Tertulia and Jami side by side in a network of their own, six minutes; needs jami-daemon
	cd bench && $(PLAIN) go build -o ../bin/compare-jami ./jami
	bin/compare-jami

rest: N = 200
rest: bin/tertulia-headless ## what three idle members cost with one room and with N (200), and what absent members cost; BESIDE=program for another build in the same run; as root, 20 minutes
	@.ci/packages test
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 60m ./e2e -run '^TestMeasure(Rest|Absence)$$' -idle-rooms $(N) $(if $(BESIDE),-beside $(abspath $(BESIDE)))

classroom: N = 60
classroom: bin/tertulia-headless ## what a class of N (60) nodes and an idle node cost, then 100 and 512 simulated; BESIDE=program for another build; as root, 25 minutes
	@.ci/packages test
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test -tags 'ci e2e' -v -count=1 -timeout 40m ./e2e -run '^TestMeasure' -pupils $(N) $(if $(BESIDE),-beside $(abspath $(BESIDE)))
	for n in 100 512; do $(PLAIN) go test -tags ci -v -count=1 ./ordering/room -run TestLargeRoomBoundsFramesPerMemberAndLatency -members $$n; done

absent: N = 20
absent: bin/tertulia-headless ## the traffic of looking for N (20) absent devices in ROOMS (200) rooms, over M (60) minutes; as root
	@.ci/packages test
	$(HOMES) -run '^TestMeasureAbsentMembers$$' -absent $(N) -rooms $(or $(ROOMS),200) $(if $(M),-minutes $(M)) $(if $(SILENT),-silent $(SILENT))

mailbox: N = 20
mailbox: bin/tertulia-headless ## what a mailbox with N (20) rooms of MEMBERS (10) costs at rest, and how fast it hands on a history
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 60m ./e2e -run '^TestMeasureAMailbox$$' -rooms $(N) -members $(or $(MEMBERS),10)

history: bin/tertulia-headless ## what N (30000) messages cost on the disk, for a newcomer and for an export; BESIDE=program for another build in the same run
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 20m ./e2e -run '^TestMeasureAHistory' -history $(N) $(if $(BESIDE),-beside $(abspath $(BESIDE)))

transfer: N = 3
transfer: bin/tertulia-headless ## N (3) times 1 GiB from node to node, and by scp; needs OpenSSH and 5 GB of disk
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 ./e2e -run TestLargeFileTransferIsTimedAgainstSCP -transfers $(N)

phones: N = 300
phones: bin/tertulia-headless ## what N (300) simulated phones cost one node, and how soon they have a message; BESIDE=program for another build in the same run
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 40m ./e2e -run '^TestMeasurePhones$$' -phones $(N) $(if $(BESIDE),-beside $(abspath $(BESIDE)))

anywhere: N = 300
anywhere: bin/tertulia-headless ## what forwarding for N (300) simulated phones costs a mailbox, and how much time it adds
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 20m ./e2e -run '^TestMeasureForwarding$$' -phones $(N)

vote: N = 500
vote: bin/tertulia-headless ## how soon N (500) simulated phones at three nodes have voted, and have the result
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 20m ./e2e -run '^TestMeasureAVote$$' -phones $(N)

seats: N = 500
seats: bin/tertulia-headless ## the same for an election of 5 of 20 candidates; fails if a result takes more than a second
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 -timeout 20m ./e2e -run '^TestMeasureAnElection$$' -phones $(N)

measure: bin/tertulia bin/empty-window ## the real window with rooms of 1,000 and 100,000 messages: start, idle, memory
	@.ci/packages test
	@.ci/measure

scroll: N = 2000
scroll: build bin/empty-window ## the real window's memory after scrolling through N (2000) messages with pictures
	@.ci/packages test
	$(PLAIN) E2E_DESKTOP=$(CURDIR)/bin/tertulia E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless E2E_EMPTY=$(CURDIR)/bin/empty-window \
		go test $(OFFLINE) -tags 'ci e2e' -v -count=1 ./e2e -run '^TestMeasureTheWindow$$' -scrolled $(N)

lab-steps: N = 100
lab-steps: bin/tertulia-headless page-tools ## how long N (100) steps back and forward take in the lab, in a run of over 2,000 events; as root
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test $(OFFLINE) -tags 'ci e2e' -v -count=1 ./e2e -run '^TestMeasureLabSteps$$' -lab-steps $(N)

##@ Releases

profile: ## record packaging/cpu.pgo, which guides the compiler, from three real nodes under load; a minute
	$(PLAIN) go build -tags 'nogui profile' -o bin/tertulia-profiled .
	cd bench && $(PLAIN) go build -o ../bin/compare .
	.ci/offline bin/compare -program bin/tertulia-profiled -profile packaging/cpu.pgo

dist: ## packages and archives for all systems, in dist; ONLY="linux linux-arm windows macos"
	@.ci/need-go
	@.ci/packages dist
	@packaging/dist $(ONLY)

dist-test: bin/tertulia-headless ## install what is in dist on bare Debian 12 and 13 and under wine, use it, remove it; as root
	@.ci/packages dist-test
	$(PLAIN) E2E_HEADLESS=$(CURDIR)/bin/tertulia-headless go test -tags 'ci e2e dist' -v -count=1 -timeout 60m -artifacts -outputdir $(CURDIR)/bin ./e2e -run '^TestDist$(ONLY)'

dist-again: ## build dist once more, in another folder and with an empty cache, and compare the bytes
	@packaging/again $(ONLY)
