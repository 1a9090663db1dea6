# shellcheck shell=bash
# Functions for the tests of the guide and the examples.

# follow PAGE [HEADING]: runs the `sh` blocks of a page of the guide, or of one section. Each must succeed, and print all
# lines of the `text` blocks that come before the next one.
follow() {
    local blocks=$D/blocks/$1${2//[^a-z]/} block
    mkdir -p $blocks && awk -v folder=$blocks -v heading="$2" '
        /^## / { section = substr($0, 4) }
        heading != "" && section != heading { next }
        /^```/ { language = substr($0, 4); count += language == "sh"; next }
        language == "sh" || language == "text" { print > sprintf("%s/%02d.%s", folder, count, language) }
    ' "$ROOT/Sources/Guide.docc/$1.md" || return
    [ ! -e $blocks/00.text ] || { echo "a text block comes before the first command"; return 1; }
    for block in "$blocks"/*.sh; do
        block=${block%.sh}
        touch $block.text
        if ! bash -e $block.sh &> $block.output || grep -qvxFf $block.output $block.text; then
            tail -n +1 $block.{sh,text,output}
            return 1
        fi
    done
}

# remedies: prints the kind and the remedy of each finding of `martlet status`.
remedies() { martlet status -o json | jq -r '.attention[] | "\(.kind): \(.remedy)"'; }

# example NAME [--remove]: runs an example as `make example` does.
example() { MARTLET=$M MARTLET_FLAGS="--data-dir $D/data" "$ROOT/Sources/Examples/$1/run.sh" "${@:2}"; }

# all_examples [--remove]: runs all examples side by side, and prints the output of those that fail.
all_examples() {
    local script process processes=()
    for script in "$ROOT"/Sources/Examples/*/run.sh; do
        quietly example "$(basename "${script%/*}")" "$@" &
        processes+=($!)
    done
    for process in "${processes[@]}"; do wait $process || return; done
}

# scrape URL [CURL ARGUMENT...]: a request to a server whose certificate is from the cluster's CA.
scrape() { curl -sS -m 60 --cacert $D/data/pki/ca.crt "$@"; }
