"""Plays seeded stories, pairs of acts or a given story; `make household` runs this."""

import argparse
import json
import os
import re
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import asdict, replace
from pathlib import Path

from tests.support.household import severity
from tests.support.household.pairs import all_pairs
from tests.support.household.playing import (
    Simulators,
    failure_report,
    play_on_real_processes,
    shrink,
)
from tests.support.household.roots import likely_root
from tests.support.household.steps.all_steps import STEPS, WEIGHTS
from tests.support.household.stories import COMPUTERS, new_story, parse


def _options():
    parser = argparse.ArgumentParser("make household ARGS=", description=__doc__)
    add = parser.add_argument
    add("--seeds", type=_seeds, default="1:20", help="FIRST:END")
    add("--steps", type=int, default=30, help="the length of a seeded story")
    add("--without", nargs="+", default=(), help="steps that seeds leave out")
    add("--pairs", type=re.compile, help="a regular expression for their names")
    add("--story", help="files of stories, or the text of one")
    add("--every", type=int, default=1, help="play only each n-th story")
    add("--real", action="store_true", help="play on real processes, one by one")
    add("--no-shrink", action="store_true")
    add("--twice", action="store_true", help="compare the traces of two simulators")
    add("--logs", action="store_true", help="print the logs of simulated daemons")
    add("--results", type=Path, default=os.devnull, help="a file for lines of JSON")
    add("--processes", type=int, default=1)
    return parser.parse_args()


def _seeds(text):
    return range(*map(int, text.split(":")))


def _stories(options):
    if options.pairs:
        return {n: each for n, each in all_pairs().items() if options.pairs.search(n)}
    if options.story and all(map(os.path.isfile, paths := options.story.split())):
        return {each: parse(Path(each).read_text()) for each in paths}
    if options.story:
        return {"story": parse(options.story)}
    weights = {e: weight for e, weight in WEIGHTS.items() if e not in options.without}
    return {
        f"seed {each}": new_story(each, options.steps, weights, is_real=options.real)
        for each in options.seeds
    }


def _checked_stories(options):
    try:
        stories = [*_stories(options).items()][:: options.every]
    except ValueError:
        sys.exit("STORY is neither a file nor steps such as 'ada0 add_line 7'.")
    for _, story in stories:
        if story.needs_real_processes and not options.real:
            sys.exit("A story with a relay needs REAL=1.")
        for each in story.steps:
            if each.kind not in STEPS or each.computer not in COMPUTERS:
                sys.exit(f"There is no such step: {each}")
    return dict(stories) or sys.exit("No story was chosen.")


class _Player(threading.local):
    """Each thread has simulators of its own."""

    def __init__(self, options, stack):
        self._options = options
        first, self._second = (
            stack.enter_context(Simulators(logs=options.logs)) for _ in range(2)
        )
        self._play = play_on_real_processes if options.real else first.play

    def play(self, story):
        options, outcome = self._options, self._play(story)
        if options.twice and self._second.play(story).trace != outcome.trace:
            return story, replace(outcome, symptom=severity.REPLAY_DIFFERS, detail="")
        if outcome.symptom and not (options.no_shrink or options.pairs):
            story, short = shrink(story, outcome, self._play)
            outcome = replace(outcome, detail=short.detail)
        return story, outcome


def main():
    options, began, failures = _options(), time.monotonic(), Counter()
    stories = _checked_stories(options)
    with ExitStack() as stack, options.results.open("w", buffering=1) as results:
        threads = ThreadPoolExecutor(options.processes)
        stack.callback(threads.shutdown, wait=False, cancel_futures=True)  # for Ctrl-C
        # Real stories run commands in this process, which redirect its output.
        play_all = map if options.real else threads.map
        played = play_all(_Player(options, stack).play, stories.values())
        for name, (story, outcome) in zip(stories, played, strict=True):
            result = {"name": name, "story": story.as_line(), **asdict(outcome)}
            print(json.dumps(result), file=results)
            if outcome.symptom:
                failures[likely_root(story), outcome.symptom] += 1
                report = failure_report(story, outcome, is_real=options.real)
                print(f"==== {name}\n{report}\n", flush=True)
    for (root, symptom), count in sorted(failures.items()):
        print(f"{count:5} {root:26} {symptom}")
    symptoms = [symptom for _, symptom in failures.elements()]
    print()
    for name, count in severity.counts(symptoms).items():
        print(f"{count:5} {name}")
    seconds = time.monotonic() - began
    print(f"{failures.total()} of {len(stories)} stories failed, in {seconds:.0f} s.")
    return severity.exit_status(symptoms)


if __name__ == "__main__":
    sys.exit(main())
