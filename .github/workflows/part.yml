name: Part

on:
  workflow_call:
    inputs:
      tier:
        type: string
        required: true
      part:
        type: string
        required: true

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests assume Debian's packages, and need namespaces, loop devices and control groups.
    container:
      image: debian:12
      options: --privileged --init --volume /dev:/dev
    env:
      TIER: ${{ inputs.tier }}
      PART: ${{ inputs.part }}
    # .ci/in-debian runs these steps too. It needs each to begin with "run" or "uses", and each command on one line.
    steps:
      - run: apt-get update -q && apt-get install -yq --no-install-recommends ca-certificates curl git
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # For the newest PostgreSQL.
      - uses: mamba-org/setup-micromamba@v2
        if: inputs.tier == 'nightly'
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # The tests' nodes look for Java there.
      - run: cp -a "$JAVA_HOME" /usr/lib/jvm/temurin-25 && echo JAVA_HOME=/usr/lib/jvm/temurin-25 >> "$GITHUB_ENV"
      # Debian's Maven is too old.
      - run: ./mvnw --version && ln -s "$HOME"/.m2/wrapper/dists/*/bin/mvn /usr/local/bin/mvn
      - run: git config --global --add safe.directory '*'
      # Coverage is a report and no check, so .ci/run does not spend time on it.
      - run: if [ "$PART" = quick ]; then set -- -Pcoverage; fi; ".ci/$TIER" "$PART" "$@"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ${{ inputs.tier }}-${{ inputs.part }}
          path: |
            target/ci
            */target/surefire-reports
            */*/target/surefire-reports
            testing/simulation/target/coverage
