"""Seeded choices that the inputs of several subjects are made from."""
import random


def habits_of(seed, habits):
    """The first seeds have one habit each, in order, and later ones have two."""
    return [habits[seed]] if seed < len(habits) else random.Random(seed).sample(habits, 2)


class Generator:
    """The base of the classes that make a seed's objects."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def maybe(self, chance=0.4, **fields):
        """Gives each field, with that chance, one of its values."""
        return {key: self.random.choice(values) for key, values in fields.items() if self.random.random() < chance}
