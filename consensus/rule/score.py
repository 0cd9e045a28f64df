"""Computes the score of a consensus node: its resonance, with exponential decay.

Specification: docs/protocol/consensus.md. Rules of this file:

1. No clock of a device is used. The present week is the newest week in which, or after
   which, three authors have published.
2. The weight of a contribution halves every 13 weeks. The table with the weights is a
   part of the rule, because devices could compute it differently.
3. Squares of weighted sums need more than 64 bits, so they are Python's integers.
"""

from collections.abc import Sequence
from typing import Final

import numpy as np

from consensus.rule.exact import ONE, Floats, Numbers, squared
from consensus.rule.parameters import MIN_AUTHORS

# fmt: off
HALF: Final = (
    1_073_741_824, 1_017_990_480, 965_133_883, 915_021_733, 867_511_530,
    822_468_175, 779_763_583, 739_276_320, 700_891_256, 664_499_240, 629_996_787,
    597_285_788, 566_273_225, 536_870_912, 508_995_240, 482_566_942, 457_510_867,
    433_755_765, 411_234_088, 389_881_792, 369_638_160, 350_445_628, 332_249_620,
    314_998_394, 298_642_894, 283_136_613, 268_435_456, 254_497_620, 241_283_471,
    228_755_433, 216_877_883, 205_617_044, 194_940_896, 184_819_080, 175_222_814,
    166_124_810, 157_499_197, 149_321_447, 141_568_306, 134_217_728, 127_248_810,
    120_641_735, 114_377_717, 108_438_941, 102_808_522, 97_470_448, 92_409_540,
    87_611_407, 83_062_405, 78_749_598, 74_660_724, 70_784_153, 67_108_864,
    63_624_405, 60_320_868, 57_188_858, 54_219_471, 51_404_261, 48_735_224,
    46_204_770, 43_805_703, 41_531_202, 39_374_799, 37_330_362, 35_392_077,
    33_554_432, 31_812_202, 30_160_434, 28_594_429, 27_109_735, 25_702_130,
    24_367_612, 23_102_385, 21_902_852, 20_765_601, 19_687_400, 18_665_181,
    17_696_038, 16_777_216, 15_906_101, 15_080_217, 14_297_215, 13_554_868,
    12_851_065, 12_183_806, 11_551_192, 10_951_426, 10_382_801, 9_843_700,
    9_332_590, 8_848_019, 8_388_608, 7_953_051, 7_540_108, 7_148_607, 6_777_434,
    6_425_533, 6_091_903, 5_775_596, 5_475_713, 5_191_400, 4_921_850, 4_666_295,
    4_424_010, 4_194_304, 3_976_525, 3_770_054, 3_574_304, 3_388_717, 3_212_766,
    3_045_951, 2_887_798, 2_737_856, 2_595_700, 2_460_925, 2_333_148, 2_212_005,
    2_097_152, 1_988_263, 1_885_027, 1_787_152, 1_694_358, 1_606_383, 1_522_976,
    1_443_899, 1_368_928, 1_297_850, 1_230_462, 1_166_574, 1_106_002, 1_048_576,
    994_131, 942_514, 893_576, 847_179, 803_192, 761_488, 721_950, 684_464, 648_925,
    615_231, 583_287, 553_001, 524_288, 497_066, 471_257, 446_788, 423_590, 401_596,
    380_744, 360_975, 342_232, 324_463, 307_616, 291_643, 276_501, 262_144, 248_533,
    235_628, 223_394, 211_795, 200_798, 190_372, 180_487, 171_116, 162_231, 153_808,
    145_822, 138_250, 131_072, 124_266, 117_814, 111_697, 105_897, 100_399, 95_186,
    90_244, 85_558, 81_116, 76_904, 72_911, 69_125, 65_536, 62_133, 58_907, 55_848,
    52_949, 50_199, 47_593, 45_122, 42_779, 40_558, 38_452, 36_455, 34_563, 32_768,
    31_067, 29_454, 27_924, 26_474, 25_100, 23_796, 22_561, 21_390, 20_279, 19_226,
    18_228, 17_281,
)
# fmt: on
"""HALF[k] is 2 ** 30 * 2 ** (-k / 13) to the nearest whole number."""
_UNIT_BITS: Final = 28
"""The squared length of a fixed-point unit vector is about 2 to this power."""


def own_clock(newest_epochs: Numbers) -> int:
    """Return the week that scores treat as now: the third latest of the authors' newest
    weeks, or 0 with fewer authors.
    """
    if len(newest_epochs) < MIN_AUTHORS:
        return 0
    return int(np.partition(newest_epochs, -MIN_AUTHORS)[-MIN_AUTHORS])


def score(units: Floats, epochs: Sequence[int], clock: int) -> int:
    """Return a topic's score in basis points, from the unit vector and week of one post
    per author; `clock` is the current week.
    """
    weights = [HALF[min(max(0, clock - each), len(HALF) - 1)] for each in epochs]
    rows = units.astype(np.int64)
    # Weights are up to 2 ** 30, units up to 2 ** 14: 64 bits do for 2 ** 18 authors.
    together = squared((rows * np.array(weights)[:, None]).sum(axis=0))
    squares: list[int] = (rows * rows).sum(axis=1).tolist()
    apart = sum(
        weight * weight * each for weight, each in zip(weights, squares, strict=True)
    )
    square = sum(weights) ** 2 - sum(weight * weight for weight in weights)
    found = ONE * (together - apart) // (square << _UNIT_BITS)
    return min(max(found, 0), ONE)
