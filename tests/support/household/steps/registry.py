"""The steps and their weights, by name."""

STEPS, WEIGHTS = {}, {}


def step(weight):
    def register(function):
        STEPS[function.__name__] = function
        if weight:
            WEIGHTS[function.__name__] = weight
        return function

    return register
