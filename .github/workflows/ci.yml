name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      release:
        description: Also run the parts for a release, except the virtual machines
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-latest
    outputs:
      run: ${{ steps.list.outputs.run }}
      nightly: ${{ steps.list.outputs.nightly }}
      release: ${{ steps.list.outputs.release }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: .ci/nightly --jobs >> "$GITHUB_OUTPUT"

  run:
    needs: parts
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        tier: [run]
        part: ${{ fromJSON(needs.parts.outputs.run) }}
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}

  nightly:
    needs: parts
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        tier: [nightly]
        part: ${{ fromJSON(needs.parts.outputs.nightly) }}
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}

  release:
    needs: parts
    if: inputs.release
    strategy:
      fail-fast: false
      matrix:
        tier: [nightly]
        part: ${{ fromJSON(needs.parts.outputs.release) }}
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}
