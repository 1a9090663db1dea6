name: Martlet cluster
description: Installs Martlet, and creates a Kubernetes cluster for the later steps of a job.
inputs:
  url:
    description: The address that has the files of a release.
    required: true
  name:
    description: The cluster's name. Its context is martlet-NAME.
    default: ci
  flags:
    description: Further flags of `martlet cluster create`, such as `--nodes 2` or `--config kind.yaml`.
    default: ""
runs:
  using: composite
  steps:
    # The cluster is root's, since Ubuntu restricts user namespaces. Through sudo, the runner's user gets its context.
    - shell: bash
      env:
        URL: ${{ inputs.url }}
        NAME: ${{ inputs.name }}
        FLAGS: ${{ inputs.flags }}
      run: |
        curl -fsSL "$URL/install.sh" | sudo env MARTLET_URL="$URL" sh -s -- --no-start
        sudo modprobe --all br_netfilter overlay tun
        read -ra flags <<< "$FLAGS"
        sudo martlet cluster create "$NAME" "${flags[@]}"
