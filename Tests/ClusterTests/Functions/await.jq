# The conditions that transcripts may use in `await`, and its loop.

# True if the object's condition of this type is True.
def condition($type): [.status.conditions[]? | select(.type == $type) | .status] == ["True"];
def ready: condition("Ready");
def gone: . == null or . == [];

# True if a Deployment or a StatefulSet has exactly its replicas, and all are up to date and available.
def rolled_out:
    . != null and .status.observedGeneration == .metadata.generation
    and ([.spec.replicas, (.status | .replicas, .updatedReplicas, .availableReplicas) | . // 0] | unique | length == 1);

# Reads a list and then watch events. Prints true and exits once `wanted` holds for the array of the objects.
def until_holds(wanted):
    def key: "\(.metadata.namespace)/\(.metadata.name)";
    foreach inputs as $input ({};
        if $input.items then $input.items | map({key: key, value: .}) | from_entries
        elif $input.type == "DELETED" then del(.[$input.object | key])
        elif $input.type == "ERROR" then .
        else .[$input.object | key] = $input.object end)
    | select([[.[]] | try wanted catch false] | any)
    | (true, halt);
