"""The made-up notes of four people who take a course in astronomy."""

from collections.abc import Mapping
from typing import Final

PARENTS: Final = {
    "Nuclear fusion": "Stars",
    "Supernovae": "Stars",
    "Kepler's laws": "The solar system",
    "Tides": "The solar system",
    "Phases of the Moon": "The solar system",
    "Black holes": "Stars",
    "Comets": "The solar system",
}
UNPOSTED: Final = {("Ada", "Tides"), ("Ada", "Phases of the Moon")}
MISTAKE: Final = ("Ben", "Black holes", "its radius is 3 m.", "its radius is 3 km.")
"""An author, a title, wrong words, and their correction."""
STUDY_NOTES: Final[Mapping[str, Mapping[str, str]]] = {
    "Ada": {
        "Stars": ("A star is a ball of gas that gravity squeezes until it shines."),
        "Nuclear fusion": (
            "In the core, four hydrogen nuclei become one of helium. The missing mass"
            " leaves as light."
        ),
        "Supernovae": (
            "When [[Nuclear fusion]] reaches iron, the core of a massive star"
            " collapses within a second."
        ),
        "The solar system": (
            "Eight planets circle the Sun in almost the same plane, all the same way."
        ),
        "Kepler's laws": (
            "Planets move on ellipses, and are fastest where they are closest to the"
            " Sun."
        ),
        "Tides": (
            "The Moon pulls the sea towards it. But why are there two high tides a day?"
        ),
        "Phases of the Moon": (
            "The Moon goes from new to full and back again in about 29 and a half days."
        ),
    },
    "Ben": {
        "Stars": (
            "Mass decides everything about a star: the heavy ones are blue, and die"
            " young."
        ),
        "Nuclear fusion": (
            "The Sun fuses 600 million tonnes of hydrogen each second, and has fuel"
            " for five billion years more."
        ),
        "Supernovae": (
            "For some weeks, one exploding star outshines its galaxy. [[Black holes]]"
            " are what the largest leave behind."
        ),
        "Black holes": (
            "Within the event horizon, even light is too slow to escape:\n"
            "$$r_s = \\frac{2GM}{c^2}$$\n"
            "For the mass of the Sun, its radius is 3 m."
        ),
        "The solar system": (
            "Rocky planets formed near the Sun, where it was too warm for ice; the"
            " giants formed farther out."
        ),
        "Comets": (
            "A comet's tail points away from the Sun, so on its way out the tail goes"
            " first."
        ),
        "Tides": (
            "There are two high tides a day because the Moon also pulls the Earth"
            " away from the water on the far side."
        ),
        "Kepler's laws": (
            "The square of a planet's year grows as the cube of its distance from the"
            " Sun: $T^2 \\propto a^3$.\n\n"
            "| planet | distance in AU | years |\n|---|---|---|\n"
            "| Earth | 1.00 | 1.00 |\n| Mars | 1.52 | 1.88 |\n"
            "| Jupiter | 5.20 | 11.86 |\n\nIt also holds for [[Comets]]."
        ),
        "Phases of the Moon": (
            "The Moon turns once in each orbit, so in all its phases we see the same"
            " side."
        ),
    },
    "Chloe": {
        "Stars": (
            "The colour of a star tells its temperature: red ones have 3,000 K, blue"
            " ones ten times as much."
        ),
        "Nuclear fusion": (
            "Hydrogen nuclei repel each other, and fuse only because they tunnel"
            " through that barrier."
        ),
        "Supernovae": (
            "The oxygen that we breathe was scattered by exploding stars. Their cores"
            " become neutron stars or [[Black holes]]."
        ),
        "Black holes": (
            "We find them by the stars that orbit them.\n\n## Two kinds\n"
            "- **Stellar**: left by [[Supernovae]]\n"
            "- **Supermassive**: four million Suns in our galaxy"
        ),
        "The solar system": (
            "If the Sun were a football, the Earth would be a peppercorn 25 metres"
            " away."
        ),
        "Comets": (
            "They are ice and dust from the birth of the planets. By [[Kepler's"
            " laws]], they spend most of their time far away."
        ),
        "Tides": (
            "Tides are highest when the Sun and the Moon pull in one line, so they"
            " follow the [[Phases of the Moon]]."
        ),
        "Phases of the Moon": (
            "Half of the Moon is always lit. The phase is how much of that half we"
            " see, and not the Earth's shadow."
        ),
        "Kepler's laws": (
            "The line from the Sun to a planet sweeps equal areas in equal times."
        ),
    },
    "Dario": {
        "Stars": (
            "Stars are born in groups, when a cold cloud of gas falls in on itself."
        ),
        "Black holes": (
            "Near a black hole, clocks run slow. Seen from outside, what falls in"
            " never quite arrives."
        ),
        "The solar system": (
            "The Sun has 99.9 % of all its mass, and Jupiter most of the rest."
        ),
        "Comets": (
            "Halley used [[Kepler's laws]] to see that three comets were one, which"
            " returns every 76 years."
        ),
        "Kepler's laws": (
            "Kepler gave up circles because Mars was off by eight minutes of arc."
        ),
        "Tides": (
            "Tides brake the Earth, and push the Moon away by 4 cm a year. Spring"
            " tides come with two of the [[Phases of the Moon]]."
        ),
        "Phases of the Moon": (
            "A full Moon rises at sunset, because it stands opposite the Sun."
        ),
    },
}
"""For each person, the text of each note by its title."""
