# Runs the full tier every night, each time with other cells of the failure matrix.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    uses: ./.github/workflows/tier.yml
    with:
      flag: --all
      matrix-seed: ${{ github.run_number }}
