"""Marks a function as a step."""


def step(weight):
    def mark(function):
        function.weight = weight
        return function

    return mark
