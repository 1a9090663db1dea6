"""The search for a shorter script that fails in the same way. It does no I/O."""
import dataclasses

from script import UNFINISHED, Script, Shape, Step


def simplifications(script):
    """Yields scripts that are a little simpler, beginning with those that save the most."""
    shape, steps = script.shape, script.steps
    if len(shape.nodes) > 1 and len({step.node for step in steps} - {None}) <= 1:
        moved = [Step(step.verb, step.node and "node-1", step.options) for step in steps]
        yield Script(Shape(own_disk=shape.own_disk, backups=shape.backups), moved)
    for size in sorted({len(steps) // 2, len(steps) // 4, 1} - {0}, reverse=True):
        for start in range(0, len(steps), size):
            yield Script(shape, steps[:start] + steps[start + size:])
    for index, step in enumerate(steps):
        whole = {name: value for name, value in step.options.items() if name not in UNFINISHED}
        if whole != step.options:
            yield Script(shape, [*steps[:index], Step(step.verb, step.node, whole), *steps[index + 1:]])
    for plain in [dataclasses.replace(shape, backups="manual"), dataclasses.replace(shape, own_disk="none")]:
        if plain != shape:
            yield Script(plain, steps)


def shrink(script, still_fails, tries):
    """Returns the simplest script that `still_fails`, which is called at most `tries` times."""
    tried = set()
    while len(tried) < tries:
        candidate = next((each for each in simplifications(script) if str(each) not in tried), None)
        if not candidate:
            break
        tried.add(str(candidate))
        if still_fails(candidate):
            script = candidate
    return script
