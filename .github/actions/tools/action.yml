name: Tools
description: Installs a JDK and micromamba. The scripts install everything else.
inputs:
  java:
    description: The JDK's major version.
    default: "17"
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
        post-cleanup: none
    # Some tests run a node as the user "nobody", who must be able to reach the checkout.
    - run: chmod o+x "$HOME"
      shell: bash
