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
        part: [seeds, reseeded, model, table-two-1, table-two-2, table-disk-1, table-disk-2, table-three-1,
               table-three-2, table-arbiter-1, table-arbiter-2, table-watchdog-1, table-watchdog-2, tour, verdict,
               predictions, alone, careless-1, careless-2, careless-3, careless-4, dbstorm, storm, rollout, role,
               hardened, hardened-role, guide, packages, upkeep, dba, walks, drill, boards, devices, postgres,
               replicated, recipes, votes, qdisk, services, trio, operation, trouble, nodes, bash, agents]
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
