# `make run` and `make test` install what they need, given Python 3.14 and Node.js 26.
# `make` lists the targets.

SHELL := bash
VENV := .venv
PYTHON_HERE := $(VENV)/bin/python
# `make page` builds the page, so pip need not.
PIP := WITHOUT_PAGE=1 $(PYTHON_HERE) -m pip install --quiet --quiet --constraint constraints.txt
RUNNING := $(VENV)/.installed-for-running
RELAYING := $(VENV)/.installed-for-relaying
DEVELOPING := $(VENV)/.installed-for-developing
ASSISTING := $(VENV)/.installed-for-assisting
MEANING := $(VENV)/.installed-for-meaning
ENGLISH := $(VENV)/share/fractality/models/english
MULTILINGUAL := $(addprefix $(VENV)/share/fractality/models/,multilingual granite)
NTFY := $(VENV)/ntfy/bin/ntfy
YJS := tests/interop/node_modules/.package-lock.json
COMPARED := bench/compare/node_modules/.package-lock.json
SITE := daemon/page/site/index.html
NODE_PACKAGES := page/node_modules/.package-lock.json
API_TYPES := page/src/api/schema.ts
RELEASES := a8584339 de7ff7c9 d4277381 0e3e74fa dee49cae
PACKAGES := consensus crdt daemon fractality fractality_client relay transport
SYSTEMS := linux win32 darwin
UNITS := $(wildcard systemd/*/*.service)
FOR_SYSTEMD := systemd libpam-systemd dbus-user-session gnome-keyring libsecret-tools \
	e2fsprogs iproute2 procps python3 caddy pebble curl openssl
# The make of macOS is too old for this option.
OUTPUT_SYNC := $(if $(filter output-sync,$(.FEATURES)),--output-sync)
IN_PARALLEL := --no-print-directory --jobs 3 $(OUTPUT_SYNC)
RUN_TESTS := PYTHONASYNCIODEBUG=1 scripts/tests $(PYTHON_HERE) --maxfail=5 --cpu-times=20 -rfEs

export PATH := $(CURDIR)/$(VENV)/nodejs/bin:$(PATH)

DAILY := run demo quick changed test stress
TARGETS = sed -n 's/^\([a-z-]*\):.*\#\# \(.*\)/\1 \2/p' Makefile | awk '{ name = $$1; $$1 = ""; printf "  %-14s%s\n", name, $$0 }'
.PHONY: help
help: ## List the targets.
	@echo "Every day:"
	@for name in $(DAILY); do $(TARGETS) | grep "^  $$name "; done
	@printf '\nOthers:\n'
	@$(TARGETS) | grep -v $(DAILY:%=-e '^  % ')

.PHONY: run
run: install ## Start the daemon; pass options as ARGS="--port 0".
	$(VENV)/bin/fractality run $(ARGS)

.PHONY: demo
demo: install $(ENGLISH) ## Run a demo with four people and six devices.
	$(VENV)/bin/fractality demo $(ARGS)

.PHONY: relay
relay: postgresql ## Run a relay; pass options in ARGS.
	$(VENV)/bin/fractality relay run $(ARGS)

.PHONY: postgresql
postgresql: $(RELAYING) ## Install what a relay needs, without starting it.
	@scripts/postgresql $(PYTHON_HERE)

.PHONY: install
install: $(RUNNING) ## Install the program and its dependencies into .venv.
	@$(MAKE) --no-print-directory page || \
		echo "The page could not be built. Everything else works; try again: make page"

.PHONY: page
page: $(SITE) ## Build the web app.
	@true # so that make does not say that there is nothing to do

.PHONY: watch
watch: $(NODE_PACKAGES) ## Rebuild the web app whenever one of its files changes.
	cd page && npm run --silent watch

.PHONY: meaning
meaning: $(MEANING) ## Install torch (without CUDA), for other embedding models than the built-in ones.

.PHONY: assistants
assistants: $(ASSISTING) ## Install the MCP server for AI assistants.

.PHONY: test .first-tests
test: .test-setup ## Run the checks and the main test suite.
	@$(MAKE) $(IN_PARALLEL) .first-tests .types-linux format lint .types-page .page-tests
	$(RUN_TESTS) --suite main $(PYTEST)
	@scripts/system-packages test # says again what the skipped tests need

.first-tests: export PROCESSES ?= $(shell scripts/processors)
.first-tests:
	$(RUN_TESTS) --suite first $(PYTEST)

.PHONY: test-slow
test-slow: .slow-setup ## Run what `make test` leaves out: tests/slow.txt, mypy for Windows and macOS.
	@$(MAKE) $(IN_PARALLEL) .types-win32 .types-darwin releases
	$(RUN_TESTS) --suite slow $(PYTEST)

.PHONY: test-all
test-all: ## Run both of these with the variants of each test, and test-packages; a release must pass it.
	@$(MAKE) --no-print-directory --jobs 1 test test-slow test-packages PYTEST="--variants $(PYTEST)"

.PHONY: packages
packages: $(DEVELOPING) $(SITE) ## Build the packages for Linux and Windows in dist/; needs micromamba.
	@CI=true scripts/system-packages packages
	$(PYTHON_HERE) -m installers $(ARGS)

.PHONY: test-archive
test-archive: $(DEVELOPING) $(SITE) $(ENGLISH) ## Build the archive for x86-64 Linux in dist/, and let it do the main job.
	@CI=true scripts/system-packages archive
	$(PYTHON_HERE) -m installers --fast --archive
	$(PYTHON_HERE) -m pytest tests/packages/test_main_job.py $(PYTEST)

FOR_PACKAGES = $(FOR_SYSTEMD) xdg-utils libstdc++6-arm64-cross

.PHONY: test-packages
test-packages: packages $(ENGLISH) releases ## Install, upgrade and remove them in a bare Debian and under Wine; needs root.
	@CI=true scripts/system-packages test installing
	@dpkg --status $(FOR_PACKAGES) > /dev/null 2>&1 || scripts/debian $(FOR_PACKAGES)
	scripts/test-packages $(PYTHON_HERE) $(PYTEST)

.PHONY: unit
unit: .slow-setup ## Run tests of any suite, without other checks; PYTEST="-k name" selects them.
	@$(MAKE) $(IN_PARALLEL) releases .page-tests
	$(RUN_TESTS) $(PYTEST)

# Files in `testpaths` run the same cases as in CI; as arguments, some would run more.
.PHONY: changed
changed: .slow-setup ## Run the checks, and the tests of all suites that belong to the changed files; BASE.
	@$(MAKE) $(IN_PARALLEL) releases .types-linux format lint .types-page .page-tests
	@changed=$$(scripts/changed-files $(lastword $(RELEASES))) && \
		files=$$($(PYTHON_HERE) -m tests.support.runs.changed <<< "$$changed") && \
		$(RUN_TESTS) --maxfail=1 --override-ini "testpaths=$$files" $(PYTEST)

.PHONY: stress
stress: .slow-setup releases ## Look for races: repeat the changed tests under load, and slow the browser; PART, FILES, BASE, TIMES.
	PYTHONASYNCIODEBUG=1 scripts/stress $(PYTHON_HERE) $(lastword $(RELEASES)) --maxfail=5 -rfEs $(PYTEST)

# Missing system packages are named before anything is downloaded. The other steps use
# .venv, so they must not overlap with the one in which pip changes it.
.PHONY: .test-setup .slow-setup .test-postgresql .page-tests
.slow-setup: SLOW_GROUPS = slow $(if $(filter --variants,$(PYTEST)),variants)
.test-setup .slow-setup:
	@scripts/system-packages test $(SLOW_GROUPS)
	@$(MAKE) --no-print-directory --silent .nodejs
	@$(MAKE) $(IN_PARALLEL) --silent $(DEVELOPING) $(SITE) $(YJS)
	@$(MAKE) $(IN_PARALLEL) --silent .test-postgresql $(API_TYPES) $(ENGLISH) $(MULTILINGUAL)

# Status 3: it cannot be installed, which scripts/system-packages has said.
.test-postgresql:
	@scripts/postgresql $(PYTHON_HERE) || [ $$? = 3 ]

.page-tests:
	cd page && npm test --silent

.PHONY: quick
quick: format lint $(API_TYPES) ## Run the linters, mypy and the fast tests; PACKAGE=crdt/replica selects a package.
	@$(MAKE) --no-print-directory --jobs 2 --keep-going $(OUTPUT_SYNC) .quick-types .quick-tests

.PHONY: .quick-types .quick-tests
.quick-types:
	$(VENV)/bin/mypy

.quick-tests:
	SWARM_SCHEDULES=4 PROCESSES=$$(scripts/processors) scripts/tests $(PYTHON_HERE) -q --quick \
		--hypothesis-profile=quick $(if $(PACKAGE),--with-long tests/unit/$(PACKAGE)) $(PYTEST)

.PHONY: format
format: $(DEVELOPING) $(NODE_PACKAGES) ## Check formatting with ruff and Biome.
	$(VENV)/bin/ruff format --check .
	cd page && node_modules/.bin/biome format

.PHONY: lint
lint: $(DEVELOPING) $(NODE_PACKAGES) ## Lint with ruff and Biome.
	$(VENV)/bin/ruff check .
	cd page && node_modules/.bin/biome check --formatter-enabled=false --error-on-warnings

.PHONY: types
types: $(DEVELOPING) $(API_TYPES) ## Check types: mypy for Linux, Windows and macOS, and tsc.
	@$(MAKE) --no-print-directory --jobs 2 $(OUTPUT_SYNC) $(SYSTEMS:%=.types-%) .types-page

.PHONY: $(SYSTEMS:%=.types-%) .types-page
.types-linux:
	$(VENV)/bin/mypy --platform linux

# The relay and the benchmarks run on Linux only.
.types-win32 .types-darwin: .types-%:
	$(VENV)/bin/mypy --platform $* --cache-dir .mypy_cache/$* --follow-imports silent \
		$(filter-out relay,$(PACKAGES))

.types-page: $(API_TYPES)
	cd page && node_modules/.bin/tsc

.PHONY: layers
layers: $(DEVELOPING) $(NODE_PACKAGES) ## Check the layers of Python and of the web app.
	$(VENV)/bin/lint-imports --no-logo import-contracts.toml
	cd page && node layers.js

.PHONY: compat
compat: $(DEVELOPING) $(ENGLISH) postgresql releases ## Test that the data of every release opens, and that the last one is refused.
	scripts/tests $(PYTHON_HERE) tests/compat --variants $(PYTEST)

.PHONY: networks
networks: ## Test connections through NAT routers in network namespaces; needs root and micromamba.
	@CI=true scripts/system-packages test networks
	@$(MAKE) --no-print-directory --silent $(DEVELOPING) $(SITE) $(ENGLISH) $(MULTILINGUAL) postgresql $(NTFY)
	@scripts/release $(PYTHON_HERE) $(lastword $(RELEASES))
	CI=true scripts/tests $(PYTHON_HERE) tests/networks --variants --dist load $(PYTEST)

$(NTFY): | $(DEVELOPING)
	micromamba create --yes --quiet --no-rc --prefix $(CURDIR)/$(VENV)/ntfy \
		--override-channels --channel conda-forge "ntfy>=2.21,<3" > /dev/null

# A service account cannot read a Python in a home folder, so the units use the system's.
.PHONY: systemd
systemd: $(DEVELOPING) $(SITE) $(ENGLISH) postgresql ## Test the service units under a real systemd, in namespaces; needs root.
	@dpkg --status $(FOR_SYSTEMD) > /dev/null 2>&1 || scripts/debian $(FOR_SYSTEMD)
	scripts/tests $(PYTHON_HERE) tests/systemd --dist load $(PYTEST)

.PHONY: windows
windows: $(DEVELOPING) $(ENGLISH) $(MULTILINGUAL) $(SITE) postgresql ## Test the Windows version under Wine; PART=unit or PART=system.
	scripts/wine --install $(PYTHON_HERE)
	scripts/windows $(PYTHON_HERE) $(or $(PART),all) $(PYTEST)

.PHONY: releases
releases: $(DEVELOPING)
	@for release in $(RELEASES); do scripts/release $(PYTHON_HERE) $$release || exit; done

.PHONY: chromium
chromium:
	@command -v chromium-headless-shell > /dev/null || scripts/debian chromium-headless-shell \
		|| command -v chromium > /dev/null # which is half as fast

.PHONY: reference
reference: $(DEVELOPING) $(MEANING) $(ENGLISH) $(MULTILINGUAL) ## Compare our embeddings with those of sentence-transformers.
	$(PYTHON_HERE) -m pytest tests/reference

.PHONY: fuzz
fuzz: $(DEVELOPING) ## Fuzz the Yjs parser with a million malformed updates.
	timeout 2h $(PYTHON_HERE) -m tests.fuzz.updates --cases 1000000

.PHONY: hostile
hostile: $(DEVELOPING) ## Simulate 10,000 attacks by a malicious device on its space.
	HOSTILE_SECONDS=1 timeout 8h $(PYTHON_HERE) -m tests.fuzz.hostile_device --count 10000

.PHONY: soak
soak: $(DEVELOPING) ## Run four devices under crashes and packet loss; MINUTES=60, SEED=1.
	$(PYTHON_HERE) -m tests.soak $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED))

.PHONY: thorough
thorough: $(DEVELOPING) ## Run property tests and simulations with at least 100 times as many examples.
	SWARM_SCHEDULES=20000 TREE_SEEDS=5000 KILLS=250 timeout 8h $(PYTHON_HERE) -m pytest --hypothesis-profile=thorough \
		--variants --timeout=18000 tests/unit tests/system/test_durability.py \
		tests/system/test_notes_folders.py

.PHONY: seeds
seeds: .test-setup ## Run each simulation with three fresh seeds, or with those from SEED on.
	first=$(or $(SEED),$$(date +%y%m%d0)); $(RUN_TESTS) --maxfail=0 --seeds $$first:$$((first + 3)) tests/unit $(PYTEST)

.PHONY: household
household: $(DEVELOPING) $(if $(REAL),postgresql releases) ## Simulate two people's computers; SEEDS=1:200, PAIRS=. or STORY=FILE; REAL=1.
	$(PYTHON_HERE) -m tests.support.household --processes $$(scripts/processors) \
		--seeds $(or $(SEEDS),1:20) --steps $(or $(STEPS),30) $(if $(filter 0,$(SHRINK)),--no-shrink) \
		$(if $(PAIRS),--pairs "$$PAIRS") $(if $(STORY),--story "$$STORY") $(if $(REAL),--real) $(ARGS)

.PHONY: kills
kills: $(DEVELOPING) ## Kill devices that sync notes folders, and check for lost text; ROUNDS=100.
	KILLS=$(or $(ROUNDS),100) SEED=$(or $(SEED),1) $(PYTHON_HERE) -m pytest -n0 \
		tests/system/test_notes_folders.py::test_kills_lose_and_double_nothing \
		tests/system/test_changed_attachments.py::test_kills_while_a_changed_file_arrives

.PHONY: bench
bench: install $(ENGLISH) postgresql ## Run the benchmarks; prints a line of JSON per case, then a table.
	timeout 2h $(PYTHON_HERE) -m bench

.PHONY: compare
compare: install $(ENGLISH) $(COMPARED) releases ## Compare performance with an earlier release and with Yjs.
	$(PYTHON_HERE) -m bench.compare

.PHONY: figures
figures: install $(ENGLISH) $(DEVELOPING) $(COMPARED) postgresql chromium releases ## Regenerate the performance figures in the docs; ARGS="--vault FOLDER".
	$(PYTHON_HERE) -m bench.figures $(ARGS)

.PHONY: commands
commands: $(RUNNING) ## Regenerate docs/reference/commands.md from the help texts.
	$(PYTHON_HERE) -m daemon.cli.reference docs/reference/commands.md

.PHONY: lock
lock: ## Update constraints.txt to the newest compatible versions.
	scripts/lock

.PHONY: clean
clean: ## Remove everything that was installed, built or cached.
	rm -rf $$(readlink $(VENV)/postgresql) $(VENV) tests/interop/node_modules page/node_modules \
		bench/compare/node_modules daemon/page build dist .*_cache .hypothesis

$(PYTHON_HERE):
	scripts/venv $(VENV)

$(RUNNING): pyproject.toml constraints.txt $(UNITS) | $(PYTHON_HERE)
	$(PIP) pip
	$(PIP) --build-constraint constraints.txt --editable .
	$(PYTHON_HERE) -m compileall -q $(PACKAGES) # else at the first start
	@touch $@

$(MEANING): constraints-meaning.txt scripts/meaning $(RUNNING)
	scripts/meaning $(PYTHON_HERE)
	@touch $@

$(ENGLISH) $(MULTILINGUAL): | $(RUNNING)
	XDG_DATA_HOME="$(CURDIR)/$(VENV)/share" $(VENV)/bin/fractality model --download $(notdir $@)

$(RELAYING): $(RUNNING)
	$(PIP) --build-constraint constraints.txt --editable '.[relay]'
	@touch $@

$(ASSISTING): $(RUNNING)
	$(PIP) --build-constraint constraints.txt --editable '.[mcp]'
	@touch $@

$(DEVELOPING): $(RELAYING)
	$(PIP) --group dev
	@touch $@

$(SITE): $(NODE_PACKAGES) page/build.js $(shell find page/src -type f -not -name schema.ts)
	cd page && npm run --silent build

.PHONY: .nodejs
.nodejs: | $(PYTHON_HERE)
	@scripts/nodejs $(VENV)/nodejs

$(NODE_PACKAGES): page/package-lock.json | .nodejs
	cd page && npm ci --silent
	@touch $@

$(API_TYPES): $(DEVELOPING) $(NODE_PACKAGES) page/api_types.js scripts/api-types $(shell find daemon/api -name '*.py')
	scripts/api-types $(PYTHON_HERE)

$(YJS): tests/interop/package-lock.json | .nodejs
	cd tests/interop && npm ci --no-audit --no-fund
	@touch $@

$(COMPARED): bench/compare/package-lock.json | .nodejs
	cd bench/compare && npm ci --no-audit --no-fund
	@touch $@

.PHONY: real
real: install $(ENGLISH) ## Import and export real notes; DATA names the folder of public data sets.
	timeout 10m $(PYTHON_HERE) -m bench.real_input $(DATA)

.PHONY: quality
quality: install $(ENGLISH) $(MULTILINGUAL) ## Measure search on the notes in VAULT, or search, the land and consensus on the public data sets in DATA.
ifdef VAULT
	$(PYTHON_HERE) -m bench.search "$(VAULT)" $(ARGS)
else
	timeout 30m $(PYTHON_HERE) -m bench.quality $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.land $(DATA)
	timeout 60m $(PYTHON_HERE) -m bench.resonance $(DATA)
	timeout 60m $(PYTHON_HERE) -m bench.twelve $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.opinions $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.languages $(DATA)
endif
