# Runs each step of one occasion in a job of its own. src-test/release/steps.py lists the steps.
name: Suites

on:
  workflow_call:
    inputs:
      occasion:
        description: change, nightly or release
        required: true
        type: string

permissions:
  contents: read

env:
  OCCASION: ${{ inputs.occasion }}

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: list
        run: |
          steps=$(src-test/run "$OCCASION" --matrix)
          echo "steps=$steps" >>"$GITHUB_OUTPUT"

  step:
    name: ${{ matrix.step }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    # The steps install Debian's packages, and create mounts and namespaces. They cannot mount an overlay on the container's own overlay.
    container:
      image: debian:12
      options: --privileged --init --volume /tmp --sysctl net.ipv6.conf.all.disable_ipv6=0
    steps:
      - name: Install Git and Python
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git procps python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # The steps build the previous release.
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # Every user can write to the tool cache, so the doctor does not run a JDK from there as root.
      - name: Install JDK 25
        run: |
          mkdir -p /usr/lib/jvm
          cp -R "$JAVA_HOME_25_X64/." /usr/lib/jvm/temurin-25
          chmod -R go-w /usr/lib/jvm/temurin-25
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
          post-cleanup: none
      - name: Install Node.js 26
        run: |
          micromamba create -y -q -p /opt/node -c conda-forge nodejs=26
          ln -s /opt/node/bin/node /opt/node/bin/npm /usr/local/bin
      - run: src-test/run "$OCCASION" --install "$STEP"
        env:
          STEP: ${{ matrix.step }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.step }}-${{ github.run_attempt }}
          path: |
            target/steps
            target/soak
            target/procedures/*/*/*/server.out
            */target/surefire-reports
            */*/target/surefire-reports
            server/*/tests/target/surefire-reports
      - if: inputs.occasion == 'release' && matrix.step == 'site'
        uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
          retention-days: 7
