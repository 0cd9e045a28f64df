"""The statements that four people publish in the demonstration, about an old mill.

They were chosen by measurement, with all-MiniLM-L6-v2 and the strict preset:

- While all are linked, four topics resonate among all four people: the roof, a bakery,
  the water wheel, and tearing the mill down, which two want and two do not. Two more
  topics resonate among three people.
- While Chloe and Dario are cut off, concerts resonate among the three people on one
  side. The bicycle path has too few people on either side. After all are linked again,
  the path resonates among all four.
- About half of the statements resonate with no other.
"""

from collections.abc import Mapping
from typing import Final

SAID_TOGETHER: Final[Mapping[str, tuple[str, ...]]] = {
    "Ada": (
        "The old mill would make a fine bakery",
        "The roof of the mill must be mended before winter comes",
        "The mill's water wheel could make electricity for half the town",
        "Tear the old mill down",
        "A small museum of milling would suit the old mill",
        "We should be allowed to swim in the mill pond again",
        "My grandfather carried flour up these stairs",
        "Nobody has asked the ducks",
        "The council publishes its minutes far too late",
        "Lorries cannot turn in the lane behind the church",
    ),
    "Ben": (
        "Let us open a bakery in the old mill",
        "If the mill's roof is not repaired before winter, all else is talk",
        "The water wheel at the mill could produce electricity for the town",
        "The old mill must not be torn down",
        "The old mill could become a museum where children learn about milling",
        "Rents in this town have doubled in six years",
        "Last spring the meadow stood under water for a week",
        "A lift costs more than all the windows together",
        "Old people are left alone here on Sundays",
        "The pub closes at nine, so where should one go?",
    ),
    "Chloe": (
        "A bakery in the old mill, with a table outside, would be wonderful",
        "Repair the roof of the mill before winter, then talk about the rest",
        "Our town could get its electricity from the mill's water wheel",
        "Please do not tear down the old mill",
        "The mill pond should be open for swimming",
        "Evenings with live concerts at the mill, that is what I miss",
        "A shop for spare parts is missing in this valley",
        "The bus should stop here at least every hour",
        "Let an artist paint the north wall",
        "Weddings would pay for the heating",
    ),
    "Dario": (
        "The old mill is the right place for a bakery",
        "The roof of the mill leaks and needs repairs before winter",
        "We could make electricity with the mill's old water wheel",
        "The old mill should be torn down",
        "Turn the old mill into a museum of flour and milling",
        "I want to swim in the mill pond as we did when we were young",
        "Parking on the market square should cost something",
        "A workshop with a lathe would keep the young here",
        "We talk about this every ten years and then nothing happens",
        "The school kitchen throws away half of what it cooks",
    ),
}
"""The statements of each person while all are linked."""
SAID_APART: Final[Mapping[str, tuple[str, ...]]] = {
    "Ada": (
        "We need a bicycle path along the river",
        "Concerts at the mill would bring us together in the evening",
        "Who has the key to the cellar?",
        "The millstones alone are worth something",
        "Bats live under the gable and they are protected",
    ),
    "Ben": (
        "A path for bicycles along the river is what this town lacks",
        "We should have evening concerts at the mill",
        "The insurance will not pay for another flood",
        "Fibre would be more use to me than a festival",
        "The town must never sell the mill",
    ),
    "Chloe": (
        "Build the bicycle path along the river at last",
        "There is mould in the east wing",
        "Trout have come back since the weir was opened",
        "I am against every loan that our children must pay back",
        "The stones were cut by prisoners in 1817",
    ),
    "Dario": (
        "There should be a bicycle path along the river bank",
        "Concerts in the mill on summer evenings would be lovely",
        "Sell the mill to the first person who offers a fair price",
        "Beekeepers look for a dry room",
        "It smells of wet grain when the wind is from the west",
    ),
}
"""The statements of each person while Chloe and Dario are cut off."""
CONTESTED: Final = ("tear", "torn")
"""Words that identify the topic with split votes: tearing down the mill."""
AGAINST: Final = frozenset({"Ben", "Chloe"})
"""The people who want to keep the mill."""
ASKED: Final[Mapping[str, Mapping[str, str]]] = {
    "Repair the roof of the mill before winter, then talk about the rest": {},
    "The bus should stop here at least every hour": {},
    "We need a bicycle path along the river": {"Ben": "pass"},
    "The town must never sell the mill": {"Ada": "dissent", "Dario": "dissent"},
}
"""The texts of the final vote, each with the votes that are not "affirm"."""
