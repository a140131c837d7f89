package io.paddock.tests.repository;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rejects the constructs that are known to fail on macOS, which has bash 3.2 and BSD's tools. Each rule has an example that it must reject. */
class ScriptPortabilityTest {

    private static final Path ROOT = Installation.repository();
    private static final Pattern SHEBANG = Pattern.compile("#!.*\\b(ba)?sh\n");

    /** The Debian package, its tests and the Kubernetes node. */
    private static final List<String> LINUX_ONLY =
            List.of("server/src/deb", "src-test/packages", "src-test/kubernetes");

    /** The start of a {@code case} branch whose pattern has no opening parenthesis. */
    private static final Pattern BRANCH = Pattern.compile("(\\bcase .*? in\\s|;;)\\s*+(?!\\(|esac\\b)");

    /** Each script's text without its comments. */
    private static final Map<Path, String> SCRIPTS = new TreeMap<>();

    @BeforeAll
    static void readScripts() throws IOException {
        read(ROOT.resolve("mvnw"));
        for (String directory :
                new String[] {".ci", ".mvn", "bin", "client", "deploy", "examples", "server", "src-test"}) {
            read(ROOT.resolve(directory));
        }
        SCRIPTS.keySet().removeIf(script -> LINUX_ONLY.stream().anyMatch(script::startsWith));
        assertThat(SCRIPTS).containsKeys(Path.of("mvnw"), Path.of("bin/paddock"), Path.of("bin/zkEnv.sh"));
    }

    @Test
    void bashParsesEveryScript() throws IOException, InterruptedException {
        for (Path script : SCRIPTS.keySet()) {
            Program.of(Bash.executable(), "-n", ROOT.resolve(script)).succeed();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            mapfile -t lines      ! \\b(mapfile|readarray|coproc)\\b
            declare -A ports      ! \\b(declare|local|typeset)( -\\w+)* -\\w*[Aglnu]
            ${name,,}             ! \\$\\{\\w+(\\[[^]]*])?(,|\\^|@[A-Za-z])
            ${name:0:-1}          ! \\$\\{\\w+:\\w*: *-[0-9]
            ${list[-1]}           ! \\[-[0-9]+]
            run &>>log            ! &>>|\\|&
            a) run ;;&            ! ;&
            [[ -v name ]]         ! (\\[|\\x21|&&|\\|\\|) -v\\b
            exec {fd}>log         ! \\s\\{\\w+}[<>]
            {1..9..2}             ! \\{\\w+\\.\\.\\w+\\.\\.
            read -r -t 0.5        ! \\bread( -\\w+)* -\\w*([iN]|t *[0-9]*\\.)
            wait -n               ! \\bwait -[fnp]
            shopt -s lastpipe     ! \\b(globstar|lastpipe|inherit_errexit)\\b
            $EPOCHSECONDS         ! \\b(BASHPID|EPOCHSECONDS|EPOCHREALTIME|SRANDOM)\\b
            printf '%(%s)T'       ! %\\(.*\\)T
            source <(run)         ! (\\bsource|(^|\\s)\\.) <\\(
            """)
    void noScriptNeedsBash4(String example, String pattern) {
        reject(example, pattern, SCRIPTS.keySet().stream());
    }

    /** In bash 3.2, {@code printf -v} with empty output assigns the previous output. A space in the format rules that out, and so does the pattern in {@code take_values}. */
    @Test
    void printfNeverAssignsEmptyOutput() {
        reject(
                "printf -v name %s \"$1\"",
                "printf -v \\S+ (?!'[^' ]* '|%b \"\\$\\{BASH_REMATCH)", SCRIPTS.keySet().stream());
    }

    /** Bash 3.2 ends {@code $( )} at the first unpaired parenthesis. */
    @Test
    void aCasePatternInACommandSubstitutionHasBothParentheses() {
        assertThat(hasUnpairedPattern("a=$(case $b in c) d ;; esac)")).isTrue();
        assertThat(hasUnpairedPattern("a=$(\ncase $(b) in\n(c) ;;\nd) ;;\nesac\n)"))
                .isTrue();
        assertThat(hasUnpairedPattern("a=$(case $b in (c) d ;; esac); case $(e) in f) ;; esac"))
                .isFalse();
        assertThat(SCRIPTS.keySet()).noneMatch(script -> hasUnpairedPattern(SCRIPTS.get(script)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            sed -i s/a/b/ file    ! \\bsed( -\\w+)* -\\w*[iz]
            sed 's/a\\+/b/'       ! \\bsed( -[en])* '[^']*\\\\[+?|bsw]
            grep -oP a            ! \\bgrep( -\\w+)* -\\w*P
            stat -c %U file       ! \\bstat( -\\w+)* -\\w*c
            date -d tomorrow      ! \\bdate( -\\w+)* (-d|\\S*%[0-9]*N)
            readlink -m file      ! \\breadlink -\\w*[em]
            find . -printf %p     ! \\bfind .* -(printf|regextype|readable|writable|executable)\\b
            head -n -1            ! \\bhead -[cn] *-
            mv -T a b             ! \\b(cp|ln|mv)( -\\w+)* -\\w*[Ttu]
            rm --force file       ! \\b(chmod|cp|cut|date|df|du|ln|ls|mkdir|mktemp|mv|ps|rm|sed|stat)( -\\w+)* --\\w
            timeout 5 run         ! (^|[\\s(|])(timeout [-0-9"$]|(flock|getent|nproc|setsid|tac)\\b)
            """)
    void noScriptNeedsGnuTools(String example, String pattern) {
        reject(example, pattern, SCRIPTS.keySet().stream());
    }

    /** As {@code sh}, bash before 5.1 has no process substitution, and bash exits if a redirection of {@code :} fails. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', textBlock = """
            cat <(run)            ! (^|[^<$])[<>]\\(
            : >file               ! (^|[{;&|]) *: +[0-9]*>
            """)
    void theScriptsInBinAvoidWhatFailsInPosixMode(String example, String pattern) {
        reject(example, pattern, SCRIPTS.keySet().stream().filter(script -> script.startsWith("bin")));
    }

    private static void reject(String example, String pattern, Stream<Path> scripts) {
        Pattern construct = Pattern.compile(pattern);
        assertThat(example).containsPattern(construct);
        assertThat(scripts.flatMap(script -> SCRIPTS.get(script)
                        .lines()
                        .filter(construct.asPredicate())
                        .map(line -> script + ": " + line)))
                .as("lines that fail on macOS, like: %s", example)
                .isEmpty();
    }

    private static boolean hasUnpairedPattern(String script) {
        Matcher branch = BRANCH.matcher(script);
        for (int start = script.indexOf("$("); start >= 0; start = script.indexOf("$(", start + 1)) {
            int end = start + 2;
            for (int depth = 1; depth > 0 && end < script.length(); end++) {
                depth += switch (script.charAt(end)) {
                    case '(' -> 1;
                    case ')' -> -1;
                    default -> 0;
                };
            }
            if (branch.region(start, end).find()) {
                return true;
            }
        }
        return false;
    }

    private static void read(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, entry -> !entry.endsWith("target"))) {
                for (Path entry : entries) {
                    read(entry);
                }
            }
        } else if (path.toString().endsWith(".sh") || hasShebang(path)) {
            SCRIPTS.put(ROOT.relativize(path), Files.readString(path).replaceAll("(?m)^ *#.*| # .*", ""));
        }
    }

    private static boolean hasShebang(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return SHEBANG.matcher(new String(in.readNBytes(64), ISO_8859_1)).lookingAt();
        }
    }
}
