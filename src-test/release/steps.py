"""The list of all test suites, in the order in which they run. src-test/README.md is the manual.

A step runs nightly and for a release, unless it names its occasions.
"""

import os
from dataclasses import replace

from releases import COMMITS
from step import OCCASIONS, Step

PREVIOUS_RELEASE = list(COMMITS.values())[-1]
ZOOKEEPER_VERSIONS = ("3.5.10", "3.6.4", "3.7.2", "3.8.0", "3.8.4", "3.8.8", "3.9.5", "3.9.6", "3.9.7", "3.10.0")

BUILD = "./mvnw -B -q -DskipTests -pl server -am package"
VERIFY = "./mvnw -B -ntp verify -Dsurefire.failIfNoSpecifiedTests=false"

EVERYTHING = ("",)
MANUAL_AND_DEPLOY = ("docs/", "deploy/", "README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
CLUSTER = ("src-test/cluster/",)
# Without the recorded results, so that recording a run does not reopen its step.
BENCHMARKS = tuple(f"src-test/benchmarks/{name}" for name in ("src/", "run", "compare-release", "fault-matrix"))
BROWSER = (("/usr/bin/chromium", "chromium"), ("/usr/bin/certutil", "libnss3-tools"))
# Without these, some tests skip themselves.
SUITE_PROGRAMS = (("setfacl", "acl"), ("script", "bsdutils"), ("unshare", "util-linux"), ("ip", "iproute2"), ("ps", "procps"))
KAZOO = ("iproute2", *(f"python3-{name}" for name in ("kazoo", "pytest", "mock", "objgraph", "pure-sasl", "gevent", "eventlet")))
CLICKHOUSE = ("clickhouse-server", "iproute2")
PRODUCTION = ("iproute2", "nftables", "openssl", "curl", "netcat-openbsd", "iputils-ping", "sysstat", "procps", "python3-kazoo")
KERBEROS = ("krb5-kdc", "krb5-admin-server", "krb5-user")

ONLY_WITHOUT_DIGESTS = "VersionTrapsTest#treesThatNoDigestHasComparedBecomeEqual"
SUITE_SKIPS = (
    # Other steps run these.
    "MixedReleasesTest",
    "MixedReleaseClientsTest",
    "ReleaseToolsTest",
    "DiskFillTest",
    "LargeTreeDoctorTest",
    # Its variant for ZooKeeper's server does not apply.
    "FaultsTest#aRecursiveWatchHearsOfEveryChangeOnceAndInOrder",
    # These need a file that the user cannot use, and the check runs as root.
    "ClassArchiveTest#besideJarsThatAreNotOursItIsKeptAmongTheLogs",
    "DurableFilesTest#aFailedDirectoryFsyncIsAnError",
    "ExportFileTest#anExportToAWriteOnlyDirectorySucceeds",
    "InstallationDoctorTest#anUnreadableLogIsABlocker",
    "TlsErrorsTest#aMissingPermissionIsNamed",
)
# No package provides what these need: IPv6, an overlay in a user namespace, and a default heap below 16 GB.
DEPEND_ON_THE_MACHINE = (
    "FourLetterWordTest#anAddressOfVersionSixNeedsNoBracketsAndMayHaveThem",
    "FileChangesTest#recoverRefusesAConfigurationThatIsPartOfTheImage",
    "GuestClassLoaderTest#theLastCloseLeavesNoThreadAndFreesTheClassLoader",
    "GuestClassLoaderTest#theClientWorksOnNetty41",
)
NEED_ROOT = ("BackupTest", "FileChangesTest", "FullDiskTest", "ImageDefaultsTest", "OutOfMemoryTest", "PackageAsRootTest")

# Name: the package below io.paddock, its module, and what else its tests read. The part "rest" takes every other class.
SUITE_PARTS = {
    "simulation": ("simulation", "src-test/simulation", ()),
    "client": ("tests/client", "client/tests", MANUAL_AND_DEPLOY),
    "server": ("tests/server", "server/node/tests", MANUAL_AND_DEPLOY),
    "tools": ("tests/tools", "server/tools/tests", MANUAL_AND_DEPLOY),
    "interop": ("interop", "src-test/interop", ()),
    "faults": ("faults", "src-test/faults", ()),
    "cluster": ("cluster", "src-test/cluster", ()),
}


def classes(tests: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(test.partition("#")[0] for test in tests)


def maven(name: str, module: str, tests: str, options: str, **more) -> Step:
    command = f"{VERIFY} -pl {module} -am '-Dtest={tests}' {options}"
    return Step(name, command, (module + "/",), classes(tuple(tests.split(","))), **more)


def verify(name: str, options: str, occasion: str, parts: tuple[Step, ...] = ()) -> Step:
    """The README's test command, with any user. It continues after a failed test, so that one run shows all failures."""
    return Step(
        name,
        f"src-test/support/time-build ./mvnw -B -ntp verify --fail-at-end -Dmaven.test.failure.ignore {options}".rstrip(),
        EVERYTHING,
        occasions=(occasion,),
        suite=True,
        skips=SUITE_SKIPS + DEPEND_ON_THE_MACHINE + (NEED_ROOT if os.geteuid() != 0 else ()),
        programs=SUITE_PROGRAMS + BROWSER,
        parts=parts,
        minutes_max=80,
    )


def suite() -> list[Step]:
    """-Dtest selects the tests of all tiers, and -Dlong makes them run at CI's size."""
    common = {"suite": True, "skips": SUITE_SKIPS, "root": True}
    rest = ",".join(["**/*Test", "!**/*$*", *(f"!io/paddock/{package}/**/*" for package, _, _ in SUITE_PARTS.values())])
    steps = [Step("suite-rest", f"{VERIFY} -Dlong -Dtest.quiet '-Dtest={rest}'", EVERYTHING, programs=SUITE_PROGRAMS, lint=True, **common)]
    for name, (package, module, reads) in SUITE_PARTS.items():
        command = f"{VERIFY} -Dlong -Dtest.quiet -pl {module} -am '-Dtest=io/paddock/{package}/**/*Test'"
        programs = SUITE_PROGRAMS + (BROWSER if name == "server" else ())
        steps.append(Step(f"suite-{name}", command, (module + "/", *reads), programs=programs, **common))
    return steps


def long_tier_parts() -> tuple[Step, ...]:
    """The suite's parts, without the tests of the extended tier."""
    return tuple(
        replace(part, name=part.name.replace("suite", "long"), command=part.command + " -DexcludedGroups=extended", occasions=("change",))
        for part in suite()
    )


STEPS = [
    Step("self-test", "python3 src-test/release/test_check.py", EVERYTHING, occasions=OCCASIONS, jdk=None),
    Step("shellcheck", ".ci/shellcheck", EVERYTHING, occasions=OCCASIONS, programs=(("shellcheck", "shellcheck"),), jdk=None),
    Step(
        "model",
        "src-test/model/check && src-test/model/check-sessions",
        ("src-test/model/",),
        occasions=OCCASIONS,
        programs=(("spin", "spin"), ("gcc", "gcc")),
        packages=("libc6-dev",),
        jdk=None,
    ),
    Step(
        "previous-release",
        "src-test/cluster/mixed-releases",
        CLUSTER,
        ("MixedReleasesTest", "MixedReleaseClientsTest"),
        occasions=OCCASIONS,
        only_with_history=True,
        jdk=None,
        minutes_max=15,
    ),
    # The other occasions have larger steps in place of the next two.
    verify("long-tier", "-Dlong", "change", long_tier_parts()),
    Step("consumer-boot3", "src-test/consumers/run boot3 maven", ("src-test/consumers/", "docs/"), occasions=("change",), jdk=None, minutes_max=15),
    verify("default-tier", "", "nightly"),
    Step(
        "site",
        "src-test/site/build",
        EVERYTHING,
        occasions=OCCASIONS,
        packages=("mkdocs", "mkdocs-material", "python3-markdown-it", "python3-pygments"),
        jdk=None,
        minutes_max=15,
    ),
    Step("workflows", ".ci/actionlint", (".github/",), programs=(("shellcheck", "shellcheck"),), jdk=None),
    Step("monitoring-rules", "src-test/monitoring/run rules", ("src-test/monitoring/", "deploy/"), packages=("prometheus",), jdk=None),
    Step("monitoring-schema", "src-test/monitoring/run schema", ("src-test/monitoring/", "deploy/"), jdk=None),
    Step("monitoring-live", f"{BUILD} && src-test/monitoring/run live", ("src-test/monitoring/", "deploy/"), packages=("prometheus", "openssl")),
    Step("kazoo", f"{BUILD} && src-test/kazoo/run", ("src-test/kazoo/",), packages=KAZOO),
    Step("consumers-self-test", "python3 src-test/consumers/test_run.py", ("src-test/consumers/",), jdk=None),
    Step("consumers", "src-test/consumers/run", ("src-test/consumers/", "docs/")),
    Step(
        "clickhouse",
        f"{BUILD} && src-test/clickhouse/run && src-test/clickhouse/run restore",
        ("src-test/clickhouse/",),
        packages=CLICKHOUSE,
    ),
    Step(
        "windows",
        f"{BUILD} && src-test/windows/check",
        ("src-test/windows/",),
        programs=(("mmdebstrap", "mmdebstrap"),),
        root=True,
        waiver="JDK 25 for Windows cannot be installed from conda-forge.",
    ),
    Step("packages-reproducible", "src-test/packages/reproducible", EVERYTHING, root=True),
    Step(
        "packages-install",
        f'{BUILD} && earlier=$(src-test/support/release-distribution {PREVIOUS_RELEASE}) && src-test/packages/install "$earlier"',
        EVERYTHING,
        programs=(("lintian", "lintian"), ("mmdebstrap", "mmdebstrap")),
        root=True,
    ),
    Step(
        "kubernetes",
        f"src-test/kubernetes/run --release {PREVIOUS_RELEASE}",
        ("src-test/kubernetes/", "deploy/", "docs/deploy/kubernetes.md", "docs/deploy/bitnami.md"),
        occasions=("release",),
        own_machine=True,
        root=True,
    ),
    Step(
        "production-self-test",
        "python3 src-test/production/test_harness.py",
        ("src-test/production/",),
        programs=(("ip", "iproute2"), ("ping", "iputils-ping")),
        packages=PRODUCTION,
        root=True,
    ),
    Step(
        "production-tls",
        # The part "access" needs ClickHouse, and the jars of Curator and ZooKeeper that this module fetches.
        "./mvnw -B -q -DskipTests -pl src-test/interop -am package && src-test/clickhouse/run install && src-test/production/check --mode tls",
        ("src-test/production/", "src-test/clickhouse/", "docs/"),
        packages=PRODUCTION + CLICKHOUSE,
        root=True,
    ),
    Step(
        "production-kerberos",
        f"{BUILD} && src-test/production/check --mode kerberos",
        ("src-test/production/", "docs/"),
        packages=PRODUCTION + KERBEROS,
        root=True,
    ),
    Step(
        "production-open",
        "./mvnw -B -q -DskipTests -pl src-test/interop -am package && src-test/production/check --mode open",
        ("src-test/production/", "src-test/clickhouse/", "docs/"),
        programs=(("clickhouse-server", "clickhouse-server"),),
        packages=PRODUCTION,
        root=True,
    ),
    Step(
        "speed",
        f"./mvnw -B -q -DskipTests -pl src-test/benchmarks -am package && src-test/benchmarks/compare-release {PREVIOUS_RELEASE}",
        BENCHMARKS,
        occasions=("release",),
        own_machine=True,
    ),
    Step(
        "fault-matrix",
        "./mvnw -B -q -DskipTests -pl src-test/benchmarks -am package && src-test/benchmarks/fault-matrix --parallel 16 --stagger-ms 4500",
        BENCHMARKS,
        occasions=("release",),
        own_machine=True,
        programs=(("ip", "iproute2"), ("nft", "nftables"), ("cc", "gcc")),
        packages=("libc6-dev", "procps"),
        root=True,
    ),
    Step(
        "session-survival",
        f"./mvnw -B -q -DskipTests -pl src-test/benchmarks -am package && src-test/benchmarks/session-survival {PREVIOUS_RELEASE}",
        ("src-test/benchmarks/src/", "src-test/benchmarks/run", "src-test/benchmarks/session-survival"),
        packages=("python3-kazoo", "libzookeeper-mt2"),
    ),
    Step("full-disks", "src-test/faults/fill-disks", ("src-test/faults/",), ("DiskFillTest",), root=True),
    maven("large-console", "server/node/tests", "ConsoleMillionChildren", "-Dconsole.million=true", programs=BROWSER),
    Step("large-doctor", "server/tools/tests/time-doctor", ("server/tools/tests/",), ("LargeTreeDoctorTest",)),
    maven("all-leaks", "src-test/cluster", "LeakTest", "-Dleaks=all"),
    maven("procedures", "src-test/cluster", "OperatorProcedures", "-Dprocedures=."),
    Step("previous-tools", "src-test/cluster/mixed-releases latest ReleaseToolsTest", (*CLUSTER, "server/tools/tests/"), ("ReleaseToolsTest",)),
    *(
        Step(
            f"zookeeper-{each}",
            f"src-test/cluster/zookeeper-versions {each}",
            CLUSTER,
            ("VersionMatrixTest", "VersionTrapsTest", "MultiReadKeysTest", "TrialTest"),
            skips=() if each.startswith("3.5.") else (ONLY_WITHOUT_DIGESTS,),
        )
        for each in ZOOKEEPER_VERSIONS
    ),
    *suite(),
    maven("seeds", "src-test/simulation", "SimulationTest", "-Dprofile=full -Dseconds=600"),
    maven("directed-seeds", "src-test/simulation", "SimulationTest", "-Dprofile=directed -Dseconds=600"),
    maven(
        "fuzzers",
        "src-test/faults",
        "FileFuzzTest,FrameFuzzTest,HistoryFuzzTest,JournalFuzzTest",
        "-Dseconds=60 -Dhistory.fuzz=10000 -Djournal.rounds=3000",
    ),
    Step("soak", "src-test/cluster/soak", CLUSTER, ("EnsembleSoak",), occasions=("release",), minutes_max=180),
]
