"""Writes the Javadoc of the public API, and checks its comments with doclint."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

MODULES = ("common", "client", "client/micrometer", "server/core", "server/storage", "server/node", "testing")

# Together, these modules depend on all others.
TOP_MODULES = ("testing", "client/micrometer")

# A warning is followed by its line of source code and a caret.
WARNING = re.compile(r"^(.+\.java):(\d+): warning: (.*)\n(?:.*\n *\^\n)?", re.MULTILINE)

# A comment may describe parameters, results and exceptions in its sentences. Doclint has no option for that.
MISSING_TAG = re.compile(r"no @(param|return|throws)\b")


def public_api(root: Path) -> list[Path]:
    """Returns the source files of the packages and types that the manual lists under "Public API"."""
    section = (root / "docs/client.md").read_text(encoding="utf-8").partition("\n## Public API\n")[2].partition("\n## ")[0]
    files: list[Path] = []
    for first, rest in re.findall(r"^\| `(\S+)` \|(.*)", section, re.MULTILINE):
        for name in re.findall(r"`(\S+)`", rest):
            types = f"{first}.{name}" if first.startswith("io.") else f"{name}.*"
            found = [file for module in MODULES for file in (root / module).glob(f"src/main/java/{types.replace('.', '/')}.java")]
            if not found:
                sys.exit(f"docs/client.md lists {types} as public API, but none of these modules has it: {', '.join(MODULES)}")
            files += found
    if not files:
        sys.exit('docs/client.md has no table of packages under "Public API"')
    return sorted(files)


def page_of(source: Path) -> str:
    """Returns the path of a type's page in the Javadoc."""
    return source.with_suffix(".html").as_posix().rpartition("/src/main/java/")[2]


def build(root: Path, output: Path) -> list[str]:
    """Returns the warnings about files that are newer than the linter. Raises an error for a malformed comment in any file."""
    files = [str(file.relative_to(root)) for file in public_api(root)]
    sources = os.pathsep.join(f"{module}/src/main/java" for module in MODULES)
    with tempfile.TemporaryDirectory() as classes:
        common = ["-J-Duser.language=en", "-J-XX:TieredStopAtLevel=1", "-encoding", "UTF-8", "-classpath", classes + os.pathsep + libraries(root), *files]
        # Javadoc has crashed on a type that is nested in an internal record, if it reads that record from source.
        subprocess.run([jdk_tool("javac"), "-proc:none", "-nowarn", "-sourcepath", sources, "-d", classes, *common], cwd=root, check=True)
        command = [
            *(jdk_tool("javadoc"), "-quiet", "-notimestamp", "-Xdoclint:all", "-Xmaxwarns", "100000", "-d", str(output)),
            *("-windowtitle", "Paddock API", "-doctitle", "Paddock API", "-header", '<a href="{@docRoot}/../docs/index.html">Paddock manual</a>'),
            *common,
        ]
        result = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if result.returncode != 0:
        print(WARNING.sub("", result.stdout), file=sys.stderr)
        result.check_returncode()
    return warnings(result.stdout, (root / ".mvn/lint.properties").read_text(encoding="utf-8"))


def warnings(output: str, lint_properties: str) -> list[str]:
    older = set(re.findall(r"\S+\.java", lint_properties))
    return [f"{file}:{line}: {text}" for file, line, text in WARNING.findall(output) if file not in older and not MISSING_TAG.match(text)]


def jdk_tool(name: str) -> str:
    home = os.environ.get("JAVA_HOME")
    return shutil.which(f"{home}/bin/{name}" if home else name) or sys.exit(f"Cannot find {name}. Set JAVA_HOME to a JDK 25 or newer.")


def libraries(root: Path) -> str:
    """Returns the class path of other projects' jars. Maven resolves sibling modules only after a phase that compiles, even if it is skipped."""
    listing = "target/site-classpath.txt"
    command = [
        *("./mvnw", "-B", "-q", "-P-lint", "-pl", ",".join(TOP_MODULES), "-am", "test-compile", "dependency:build-classpath"),
        *(f"-D{step}.skip" for step in ("spotless.check", "maven.antrun", "maven.resources", "maven.main", "maven.test")),
        *("-DincludeScope=compile", "-DexcludeGroupIds=io.paddock", f"-Dmdep.outputFile={listing}"),
    ]
    subprocess.run(command, cwd=root, check=True)
    return os.pathsep.join(filter(None, ((root / module / listing).read_text(encoding="utf-8") for module in MODULES)))
