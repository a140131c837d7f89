name: Change

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: change-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  suites:
    uses: ./.github/workflows/suites.yml
    with:
      occasion: change
