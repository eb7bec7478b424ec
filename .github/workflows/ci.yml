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
  run:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        tier: [run]
        part: [lint, site, quick, seeds, api, agents, console, packages, nodes]
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        tier: [nightly]
        part: [seeds, reseeded, model, table-two, table-disk, table-three, table-arbiter, table-watchdog, tour, verdict,
               alone, careless, storm, role, hardened, packages, postgres, replicated, qdisk, trio, operation, trouble,
               nodes, bash, agents]
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}

  release:
    if: inputs.release
    strategy:
      fail-fast: false
      matrix:
        tier: [nightly]
        part: [rebuild, arm64, upgrades]
    uses: ./.github/workflows/part.yml
    with:
      tier: ${{ matrix.tier }}
      part: ${{ matrix.part }}
