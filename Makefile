# `make run` and `make test` do all their set-up themselves, on a bare Debian machine
# too; where nothing has changed the set-up takes no time.

SHELL := bash
VENV := .venv
PYTHON_HERE := $(VENV)/bin/python
# `make page` builds the page, so pip need not fetch Node.js for it.
PIP := WITHOUT_PAGE=1 $(PYTHON_HERE) -m pip install --quiet --quiet --constraint constraints.txt
RUNNING := $(VENV)/.installed-for-running
RELAYING := $(VENV)/.installed-for-relaying
DEVELOPING := $(VENV)/.installed-for-developing
ASSISTING := $(VENV)/.installed-for-assisting
MEANING := $(VENV)/.installed-for-meaning
ENGLISH := $(VENV)/share/fractality/models/english
MULTILINGUAL := $(VENV)/share/fractality/models/multilingual
YJS := tests/interop/node_modules/.package-lock.json
COMPARED := bench/compare/node_modules/.package-lock.json
SITE := daemon/page/site/index.html
NODE_PACKAGES := page/node_modules/.package-lock.json
API_TYPES := page/src/api/schema.ts
RELEASES := 52c76a9 501b8976 179f0aa1 2a6fb3dd badd9df9 a8584339
PACKAGES := consensus crdt daemon fractality fractality_client relay transport
SYSTEMS := linux win32 darwin
UNITS := $(wildcard systemd/*/*.service)
FOR_SYSTEMD := systemd libpam-systemd dbus-user-session gnome-keyring libsecret-tools \
	e2fsprogs iproute2 procps python3

export PATH := $(CURDIR)/$(VENV)/nodejs/bin:$(PATH)

.PHONY: help
help: ## List what can be made.
	@sed -n 's/^\([a-z]*\):.*## \(.*\)/\1\t\2/p' $(MAKEFILE_LIST) | expand -t 12

.PHONY: run
run: install ## Start the daemon; options go in ARGS="--port 0".
	$(VENV)/bin/fractality run $(ARGS)

.PHONY: demo
demo: install $(ENGLISH) ## Show four persons with six devices, and what resonates among them.
	$(VENV)/bin/fractality demo $(ARGS)

.PHONY: relay
relay: postgresql ## Run a relay for devices that are off; options go in ARGS.
	$(VENV)/bin/fractality relay run $(ARGS)

.PHONY: postgresql
postgresql: $(RELAYING) ## Install what a relay needs, without starting it.
	@scripts/postgresql $(PYTHON_HERE)

.PHONY: install
install: $(RUNNING) ## Install the program and what it needs into .venv.
	@$(MAKE) --no-print-directory page || \
		echo "The page could not be built. Everything else works; try again: make page"

.PHONY: page
page: $(SITE) ## Build the page that the daemon serves.
	@true # so that make does not say that there is nothing to do

.PHONY: watch
watch: $(NODE_PACKAGES) ## Build the page anew whenever one of its files changes.
	cd page && npm run --silent watch

.PHONY: meaning
meaning: $(MEANING) ## Install what models of other forms need: torch without CUDA.

.PHONY: assistants
assistants: $(ASSISTING) ## Install what lets assistants use the graph (MCP).

.PHONY: test
test: format lint types layers unit ## Check everything that CI checks.

.PHONY: quick
quick: format lint ## Check in two minutes; ROOM=crdt/replica.
	@$(MAKE) --no-print-directory --jobs 2 --keep-going --output-sync .quick-types .quick-tests

.PHONY: .quick-types .quick-tests
.quick-types:
	$(VENV)/bin/mypy

.quick-tests:
	SWARM_SCHEDULES=4 PROCESSES=$$(nproc) scripts/tests $(PYTHON_HERE) -q --quick \
		--hypothesis-profile=quick $(if $(ROOM),--with-long tests/unit/$(ROOM)) $(PYTEST)

.PHONY: format
format: $(DEVELOPING) $(NODE_PACKAGES) ## Check formatting with ruff and Biome.
	$(VENV)/bin/ruff format --check .
	cd page && node_modules/.bin/biome format

.PHONY: lint
lint: $(DEVELOPING) $(NODE_PACKAGES) ## Lint with ruff and Biome.
	$(VENV)/bin/ruff check .
	cd page && node_modules/.bin/biome check --formatter-enabled=false --error-on-warnings

.PHONY: types
types: $(DEVELOPING) $(API_TYPES) ## Check the types with mypy for each system, and those of the page.
	@$(MAKE) --no-print-directory --jobs 2 --output-sync $(SYSTEMS:%=.types-%) .types-page

.PHONY: $(SYSTEMS:%=.types-%) .types-page
.types-linux:
	$(VENV)/bin/mypy --platform linux

# A relay and the benchmark run on Linux only.
.types-win32 .types-darwin: .types-%:
	$(VENV)/bin/mypy --platform $* --cache-dir .mypy_cache/$* --follow-imports silent \
		$(filter-out relay,$(PACKAGES))

.types-page:
	cd page && node_modules/.bin/tsc

.PHONY: layers
layers: $(DEVELOPING) ## Check who imports whom.
	$(VENV)/bin/lint-imports --no-logo

.PHONY: unit
unit: $(DEVELOPING) $(ENGLISH) $(MULTILINGUAL) $(YJS) $(SITE) postgresql chromium releases routers ## Run the tests; PYTEST="-k name" chooses among them.
	@command -v systemd-analyze > /dev/null || scripts/debian systemd
	@command -v nginx /usr/sbin/nginx > /dev/null || scripts/debian nginx
	@command -v mount.exfat-fuse /usr/sbin/mount.exfat-fuse > /dev/null || scripts/debian exfat-fuse exfatprogs
	@command -v zsh > /dev/null || scripts/debian zsh
	@command -v fish > /dev/null || scripts/debian fish
	cd page && npm test --silent
	PYTHONASYNCIODEBUG=1 scripts/tests $(PYTHON_HERE) --durations=20 $(PYTEST)

.PHONY: compat
compat: $(DEVELOPING) $(ENGLISH) postgresql releases ## Let all releases work with today's program.
	scripts/tests $(PYTHON_HERE) tests/compat --all-releases $(PYTEST)

.PHONY: networks
networks: $(DEVELOPING) $(SITE) postgresql chromium routers ## Let devices meet across homes and routers; needs root.
	@command -v nginx /usr/sbin/nginx > /dev/null || scripts/debian nginx
	@command -v tinyproxy > /dev/null || scripts/debian tinyproxy-bin
	@command -v firefox-esr > /dev/null || scripts/debian firefox-esr
	CI=true scripts/tests $(PYTHON_HERE) tests/networks --dist load $(PYTEST)

# The account of a service cannot read a Python in somebody's home, so Debian's runs it.
.PHONY: systemd
systemd: $(DEVELOPING) $(ENGLISH) postgresql ## Run the units under a real systemd, in namespaces; needs root.
	@dpkg --status $(FOR_SYSTEMD) > /dev/null 2>&1 || scripts/debian $(FOR_SYSTEMD)
	scripts/tests $(PYTHON_HERE) tests/systemd --dist load $(PYTEST)

.PHONY: windows
windows: $(DEVELOPING) $(ENGLISH) $(MULTILINGUAL) $(SITE) postgresql ## Test the program for Windows under Wine; PART=unit or system.
	scripts/wine --install $(PYTHON_HERE)
	scripts/windows $(PYTHON_HERE) $(or $(PART),all) $(PYTEST)

# The package `miniupnpd` would start a service; `miniupnpd-nftables` has only the program.
.PHONY: routers
routers:
	@[ "$$(id -u)" != 0 ] || PATH="$$PATH:/usr/sbin" hash ip nft conntrack miniupnpd 2> /dev/null \
		|| scripts/debian iproute2 nftables conntrack miniupnpd-nftables

.PHONY: releases
releases: $(DEVELOPING)
	@for release in $(RELEASES); do scripts/release $(PYTHON_HERE) $$release || exit; done

.PHONY: chromium
chromium:
	@command -v chromium-headless-shell > /dev/null || scripts/debian chromium-headless-shell \
		|| command -v chromium > /dev/null # which takes twice as long

.PHONY: reference
reference: $(DEVELOPING) $(MEANING) $(ENGLISH) $(MULTILINGUAL) ## Compare embeddings with those of sentence-transformers.
	$(PYTHON_HERE) -m pytest tests/reference

.PHONY: fuzz
fuzz: $(DEVELOPING) ## Attack the parser with a million hostile updates.
	timeout 2h $(PYTHON_HERE) -m tests.fuzz.updates --cases 1000000

.PHONY: hostile
hostile: $(DEVELOPING) ## Let a hostile device attack its space, ten thousand times.
	timeout 8h $(PYTHON_HERE) -m tests.fuzz.hostile_device --count 10000

.PHONY: soak
soak: $(DEVELOPING) ## Let four devices work among kills and silence; MINUTES=60, SEED=1.
	$(PYTHON_HERE) -m tests.soak $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED))

.PHONY: thorough
thorough: $(DEVELOPING) ## Try each property and swarm a hundred times as often.
	SWARM_SCHEDULES=20000 KILLS=250 timeout 8h $(PYTHON_HERE) -m pytest --hypothesis-profile=thorough \
		--timeout=18000 tests/unit tests/system/test_durability.py \
		tests/system/test_notes_folders.py

.PHONY: kills
kills: $(DEVELOPING) ## Kill devices that keep notes in step, ROUNDS times, and look for lost text.
	KILLS=$(or $(ROUNDS),100) SEED=$(or $(SEED),1) $(PYTHON_HERE) -m pytest -n0 \
		tests/system/test_notes_folders.py::test_kills_lose_and_double_nothing

.PHONY: bench
bench: install $(ENGLISH) postgresql ## Measure; one line of JSON per case, then a table.
	timeout 2h $(PYTHON_HERE) -m bench

.PHONY: compare
compare: install $(ENGLISH) $(COMPARED) releases ## Do the same work with the release 501b8976 and with Yjs.
	$(PYTHON_HERE) -m bench.compare

.PHONY: figures
figures: install $(ENGLISH) $(DEVELOPING) $(COMPARED) postgresql chromium releases ## Write the figures of the manual anew; ARGS="--million".
	$(PYTHON_HERE) -m bench.figures $(ARGS)

.PHONY: lock
lock: ## Choose the newest versions that fit, for constraints.txt.
	scripts/lock

.PHONY: clean
clean: ## Remove what was installed and cached.
	rm -rf $$(readlink $(VENV)/postgresql) $(VENV) tests/interop/node_modules page/node_modules \
		bench/compare/node_modules daemon/page .*_cache .hypothesis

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

$(NODE_PACKAGES): page/package-lock.json | $(PYTHON_HERE)
	@scripts/nodejs $(VENV)/nodejs
	cd page && npm ci --silent
	@touch $@

$(API_TYPES): $(DEVELOPING) $(NODE_PACKAGES) page/api_types.js scripts/api-types $(shell find daemon/api -name '*.py')
	scripts/api-types $(PYTHON_HERE)

$(YJS): tests/interop/package-lock.json | $(PYTHON_HERE)
	@scripts/nodejs $(VENV)/nodejs
	cd tests/interop && npm ci --no-audit --no-fund
	@touch $@

$(COMPARED): bench/compare/package-lock.json | $(PYTHON_HERE)
	@scripts/nodejs $(VENV)/nodejs
	cd bench/compare && npm ci --no-audit --no-fund
	@touch $@

.PHONY: real
real: install $(ENGLISH) ## Take real notes and statements in and out; DATA names their folder.
	timeout 10m $(PYTHON_HERE) -m bench.real_input $(DATA)

.PHONY: quality
quality: install $(ENGLISH) $(MULTILINGUAL) ## Measure search, the land and consensus on real texts; DATA names their folder.
	timeout 30m $(PYTHON_HERE) -m bench.quality $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.land $(DATA)
	timeout 60m $(PYTHON_HERE) -m bench.resonance $(DATA)
	timeout 60m $(PYTHON_HERE) -m bench.twelve $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.opinions $(DATA)
	timeout 30m $(PYTHON_HERE) -m bench.languages $(DATA)
