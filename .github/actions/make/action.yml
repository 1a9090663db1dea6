name: Make
description: Runs make in Debian 12 with the project's toolchain, and keeps the logs of tests that fail.
inputs:
  targets:
    description: The targets to make, in this order, and their variables.
    required: true
runs:
  using: composite
  steps:
    # The tests run clusters. They need root's rights, the host's cgroups and kernel modules, and a /tmp that can hold
    # the upper layers of overlay mounts.
    - shell: bash
      env:
        TARGETS: ${{ inputs.targets }}
      run: |
        sudo modprobe --all br_netfilter overlay vxlan iptable_filter ip6table_filter
        mkdir -p ~/.cache/martlet "$RUNNER_TEMP/logs"
        docker run --rm --init --privileged --cgroupns host --volume /tmp --volume /lib/modules:/lib/modules:ro \
          --volume "$PWD:/martlet" --workdir /martlet --volume ~/.cache/martlet:/root/.cache/martlet \
          --volume "$RUNNER_TEMP/logs:/logs" --env LOGS=/logs \
          "swift:$(cat .swift-version)-bookworm" sh -ec "
            apt-get update -q
            apt-get install -y -q --no-install-recommends make
            git config --global --add safe.directory /martlet
            make $TARGETS"
    - if: failure()
      uses: actions/upload-artifact@v4
      with:
        name: test-logs
        path: ${{ runner.temp }}/logs
