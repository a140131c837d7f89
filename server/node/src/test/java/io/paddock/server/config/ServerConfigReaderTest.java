package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConfigReaderTest {

    private static final String SMALLEST = "dataDir=/data\nclientPort=2181\n";

    @TempDir
    Path directory;

    private final Properties systemProperties = new Properties();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', maxCharsPerColumn = 500, textBlock = """
            clientPort=2181                                  | 0 | dataDir is not set
            dataDir=/d;clientPort=x1                         | 2 | For input string: "x1"
            dataDir=/d;clientPort=99999999999                | 2 | For input string: "99999999999"
            dataDir=/d;clientPort=65536                      | 2 | port out of range:65536
            dataDir=/d;clientPort=-1                         | 2 | port out of range:-1
            dataDir=/d;clientPortAddress=localhost           | 2 | clientPortAddress is set but clientPort is not set
            dataDir=/d;secureClientPortAddress=localhost     | 2 | secureClientPortAddress is set but secureClientPort is not set
            dataDir=/d;clientPort=1;clientPortAddress=no.invalid | 3 | no.invalid: Name or service not known
            dataDir=/d;tickTime=0                            | 2 | tickTime is not set
            dataDir=/d;tickTime=0x10                         | 2 | For input string: "0x10"
            dataDir=/d;minSessionTimeout=9;maxSessionTimeout=8 | 2 | minSessionTimeout must not be larger than maxSessionTimeout
            dataDir=/d;localSessionsEnabled=yes              | 2 | Invalid option yes for localSessionsEnabled. Choose 'true' or 'false.'
            dataDir=/d;initLimit=ten                         | 2 | For input string: "ten"
            dataDir=/d;syncEnabled=1                         | 2 | Invalid option 1 for syncEnabled. Choose 'true' or 'false.'
            dataDir=/d;electionAlg=1                         | 2 | Invalid electionAlg value. Only 3 is supported.
            dataDir=/d;peerType=leader                       | 2 | Unrecognised peertype: leader
            dataDir=/d;quorum.auth.learnerRequireSasl=true   | 2 | quorum.auth.enableSasl is disabled, so cannot enable quorum.auth.learnerRequireSasl
            dataDir=/d;metricsPort=x | 2 | For input string: "x"
            dataDir=/d;metricsPort=-1 | 2 | port out of range:-1
            dataDir=/d;metricsProvider.httpPort=x;metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider | 2 | For input string: "x"
            dataDir=/d;metricsProvider.httpPort=65536;metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider | 2 | port out of range:65536
            dataDir=/d;server.realm=EXAMPLE                  | 2 | For input string: "realm"
            dataDir=/d;enforce.auth.enabled=true             | 2 | zookeeper.enforce.auth.enabled is true zookeeper.enforce.auth.schemes must be  configured.
            dataDir=/a\\u0000b                               | 1 | This is not a valid path: Nul character not allowed
            """)
    void anInvalidValueIsRefusedInTheKnownWords(String entries, int line, String text) throws IOException {
        ConfigResult result = read(entries.replace(';', '\n'));
        assertThat(result).isInstanceOf(ConfigResult.Refused.class);
        assertThat(((ConfigResult.Refused) result).exitCode()).isEqualTo(ExitCode.INVALID_INVOCATION);
        assertThat(problems(result, Severity.INVALID)).singleElement().satisfies(problem -> {
            assertThat(problem.text()).isEqualTo(text);
            assertThat(problem.line()).isEqualTo(line);
        });
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            serverCnxnFactory=a.B                          | Couldn't instantiate a.B
            connection_throttle_drop_increase=often        | For input string: "often"
            DigestAuthenticationProvider.digestAlg=ROT13   | This Java has no digest algorithm ROT13
            """)
    void whatCannotRunEndsWithCodeOne(String entry, String text) throws IOException {
        ConfigResult result = read(SMALLEST + entry);
        assertThat(((ConfigResult.Refused) result).exitCode()).isEqualTo(ExitCode.UNEXPECTED_ERROR);
        assertThat(problems(result, Severity.UNSTARTABLE))
                .extracting(Problem::text)
                .containsExactly(text);
    }

    @Test
    void anEnabledAuditLogWithACustomLoggerIsRefused() throws IOException {
        ConfigResult result = read(SMALLEST + "audit.enable=true\naudit.impl.class=a.B\n");
        assertThat(result).isInstanceOf(ConfigResult.Refused.class);
        assertThat(result.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains("audit.impl.class=a.B"));
    }

    /** Without TTL nodes the setting means nothing, in the original too. */
    @Test
    void ttlNodesOfRelease353AreRefusedWhereTheyWouldBeRemoved() throws IOException {
        ConfigResult result = read(SMALLEST + "extendedTypesEnabled=true\nemulate353TTLNodes=true\n");
        assertThat(((ConfigResult.Refused) result).exitCode()).isEqualTo(ExitCode.UNEXPECTED_ERROR);
        assertThat(problems(result, Severity.UNSTARTABLE)).singleElement().satisfies(problem -> {
            assertThat(problem.text()).contains("3.5.3", "ephemerals of dead sessions");
            assertThat(problem.line()).isEqualTo(4);
        });
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', maxCharsPerColumn = 500, textBlock = """
            dataDir=data                      | WARN  | The path is relative: it depends on where the server is started
            snapCount=1                       | WARN  | SnapCount should be 2 or more. Now, snapCount is reset to 2
            snapCount=many                    | WARN  | This is not a whole number in range; the default 100000 is used
            autopurge.snapRetainCount=1       | WARN  | Invalid autopurge.snapRetainCount: 1. Defaulting to 3
            autopurge.purgeInterval=0         | INFO  | Purge task is not scheduled.
            extendedTypesEnabled=yes          | WARN  | This is not a boolean; using false
            maxCnxns=-5                       | WARN  | maxCnxns is negative; no limit is set
            largeRequestThreshold=0           | WARN  | largeRequestThreshold must be positive or -1; no request counts as large
            nio.sessionlessCnxnTimeout=-1     | WARN  | sessionlessCnxnTimeout must be positive; the default 10000 is used
            spaceLimitError=-8                | WARN  | This error is not supported; using APIError
            clientport=2182                   | WARN  | Unknown key; did you mean clientPort?
            autopurge.purgeinterval=1         | WARN  | Unknown key; did you mean autopurge.purgeInterval?
            snapCuont=7                       | WARN  | Unknown key; did you mean snapCount?
            my.own.thing=7                    | WARN  | Unknown key
            zookeeper.snapCount=77            | WARN  | Unknown key; in the file, write it without the prefix: snapCount
            jute.maxbuffer=4194304            | WARN  | This key has no effect in the file; start the server with -Djute.maxbuffer=...
            nio.numWorkerThreads=4            | INFO  | This setting has no effect in Paddock: in ZooKeeper it is the number of NIO worker threads; Paddock uses only nio.numSelectorThreads
            flushDelay=5                      | INFO  | This setting has no effect in Paddock: in ZooKeeper it is the delay of a group commit; Paddock adapts it automatically
            requestThrottleStallTime=10       | INFO  | This setting has no effect in Paddock: in ZooKeeper it is the polling interval of a throttled request; Paddock does not poll
            throttled_op_wait_time=10         | INFO  | This setting has no effect without request_throttle_max_requests
            connection_throttle_freeze_time=1 | INFO  | This setting has no effect without connection_throttle_tokens
            emulate353TTLNodes=true           | WARN  | This setting has no effect; Paddock uses the TTL format of 3.5.4 and later
            metricsPortAddress=127.0.0.1      | WARN  | This key has no effect without metricsPort
            metricsProvider.httpport=7        | WARN  | Unknown key; did you mean metricsProvider.httpPort?
            client.portUnification=true       | WARN  | Without ssl.keyStore.location only plaintext connections are accepted
            nio.numSelectorThreads=0          | WARN  | numSelectorThreads must be at least 1; using the default
            nio.numSelectorThreads=many       | WARN  | This is not a whole number in range; the default 0 is used
            watchManagerName=a.B              | WARN  | Custom watch managers are not supported; using the built-in watch manager
            metricsProvider.className=a.B     | ERROR | Custom metrics providers are not supported; using the default provider instead of a.B
            metricsProvider.httpPort=x        | WARN  | This is not a whole number in range; the default 7000 is used
            metricsProvider.exportJvmInfo=no  | WARN  | This is not a boolean; using false
            connectionDropIncrease=often      | WARN  | This is not a number; using the default 0.02
            dataLogDir=/a\\tb                 | WARN  | This path contains a control character
            ssl.x509.clientCertIdType=mail    | WARN  | Unknown client certificate ID type mail
            ssl.x509.clientCertIdType=SAN     | WARN  | The type of the subject alternative name is missing or invalid
            tickTime=-1                       | WARN  | tickTime is negative; using 3000
            audit.impl.class=a.B              | ERROR | Custom audit loggers are not supported; audit events go to the logger org.apache.zookeeper.audit.Slf4jAuditLogger
            """)
    void aDoubtfulEntryIsAcceptedAndReportedOnce(String entry, Severity severity, String text) throws IOException {
        ConfigResult result = read(SMALLEST + entry);
        assertThat(result).isInstanceOf(ConfigResult.Accepted.class);
        assertThat(result.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.text()).isEqualTo(text);
            assertThat(problem.severity()).isEqualTo(severity);
            assertThat(problem.line()).isEqualTo(3);
        });
    }

    @Test
    void directIoCanBeTurnedOff() throws IOException {
        assertThat(((ConfigResult.Accepted) read(SMALLEST)).config().storage().directIo())
                .isTrue();
        systemProperties.setProperty("paddock.uncachedLog", "false");
        assertThat(((ConfigResult.Accepted) read(SMALLEST)).config().storage().directIo())
                .isFalse();
    }

    @Test
    void aPropertyOfTheCommandLineThatChangesNothingIsReportedToo() throws IOException {
        systemProperties.setProperty("zookeeper.nio.numWorkerThreads", "4");
        systemProperties.setProperty("zookeeper.flushDelay", "4");
        systemProperties.setProperty("zookeeper.leader.asyncSending", "somebody else's");
        assertThat(read(SMALLEST).problems())
                .extracting(Problem::key)
                .containsExactlyInAnyOrder("zookeeper.nio.numWorkerThreads", "zookeeper.flushDelay");
    }

    @Test
    void whoSetsTheNumberOfTransactionsThatAreKeptMeansThatNumber() throws IOException {
        assertThat(accepted(SMALLEST).storage().commitLogTxns()).isEqualTo(500);
        assertThat(accepted(SMALLEST).storage().commitLogBytes()).isEqualTo(-1);
        systemProperties.setProperty("zookeeper.commitLogCount", "700");
        assertThat(accepted(SMALLEST).storage().commitLogTxns()).isEqualTo(700);
        assertThat(accepted(SMALLEST).storage().commitLogBytes()).isZero();
        systemProperties.setProperty("paddock.commitLogBytes", "1000000");
        assertThat(accepted(SMALLEST).storage().commitLogBytes()).isEqualTo(1_000_000);
    }

    @Test
    void valuesThatTurnSomethingOffDoSo() throws IOException {
        assertThat(accepted(SMALLEST + "maxBatchSize=-1").storage().batchTxnsMax())
                .isZero();
        assertThat(accepted(SMALLEST + "largeRequestThreshold=0").limits().largeRequestBytes())
                .isEqualTo(-1);
        assertThat(accepted(SMALLEST + "nio.sessionlessCnxnTimeout=0").limits().sessionlessMsMax())
                .isEqualTo(10_000);
        assertThat(accepted(SMALLEST + "autopurge.purgeInterval=2147483647")
                        .purge()
                        .interval())
                .hasHours(Integer.MAX_VALUE);
    }

    @Test
    void whoRequiresSaslNeedsToEnforceNoScheme() throws IOException {
        ServerConfig config = accepted(SMALLEST + "sessionRequireClientSASLAuth=true\nenforce.auth.enabled=true\n");
        assertThat(config.access().requiredSchemes()).containsExactly("sasl");
    }

    @Test
    void aSnapshotSizeFactorThatMakesNoSenseIsTheUsualOne() throws IOException {
        assertThat(accepted(SMALLEST).storage().snapshotSizeFactor()).isEqualTo(0.33);
        assertThat(accepted(SMALLEST + "snapshotSizeFactor=-1\n").storage().snapshotSizeFactor())
                .isEqualTo(-1);
        for (String nonsense : List.of("1.5", "a third", "NaN", "")) {
            String text = SMALLEST + "snapshotSizeFactor=" + nonsense + "\n";
            assertThat(accepted(text).storage().snapshotSizeFactor()).isEqualTo(0.33);
            assertThat(problems(read(text), Severity.WARN).toString()).contains("snapshotSizeFactor is reset to 0.33");
        }
    }

    @Test
    void allProblemsAreReportedAtOnceInTheOrderOfTheFile() throws IOException {
        ConfigResult result = read("tickTime=0\nclientPort=x\nfoo=bar\nlocalSessionsEnabled=perhaps\n");
        assertThat(result.problems()).extracting(Problem::line).containsExactly(0, 1, 2, 3, 4);
        assertThat(problems(result, Severity.INVALID))
                .extracting(Problem::key)
                .containsExactly("dataDir", "tickTime", "clientPort", "localSessionsEnabled");
    }

    @Test
    void aWrongValueIsReportedOnceWhateverElseItWouldSpoil() throws IOException {
        assertThat(read("dataDir=/d\ntickTime=-5\nclientPort=99999\n").problems())
                .extracting(Problem::key)
                .containsExactly("tickTime", "clientPort");
    }

    @Test
    void aProblemReadsAsASentenceWithPlaceValueAndRemedy() throws IOException {
        Path file = write("dataDir=/data\nclientPort=x1\n");
        ConfigResult result = ServerConfigReader.read(file, systemProperties);
        assertThat(result.problems().get(0).sentence())
                .isEqualTo(file + ":2: For input string: \"x1\" (clientPort=x1; expected a whole number)");
    }

    @Test
    void secretsAreNotShown() {
        Setting at = new Setting("ssl.keyStore.password", "geheim", "zoo.cfg", 3);
        assertThat(new Problem(Severity.WARN, at, "text", null).sentence()).doesNotContain("geheim");
    }

    @Test
    void anUnknownEntryIsNotLoggedBecauseItCanHoldAPassword() throws IOException {
        ConfigResult result = read(SMALLEST + "hunter2\naHVudGVyMg==\nssl.keyStore.pwd=hunter2 # old\n");
        assertThat(result.problems()).extracting(Problem::line).containsExactly(3, 4, 5, 5);
        assertThat(result.problems().toString()).contains("ssl.keyStore.pwd").doesNotContain("hunter2", "aHVudGVyMg");
    }

    @Test
    void theSampleValuesArriveWhereTheyBelong() throws IOException {
        ServerConfig config = accepted("""
                tickTime=2000
                dataDir=/var/lib/zk
                dataLogDir=/var/log/zk
                clientPort=2181
                clientPortAddress=127.0.0.1
                maxClientCnxns=7
                snapCount=5000
                4lw.commands.whitelist=stat, ruok ,mntr,,
                authProvider.1=org.example.Provider
                superUser=root
                superUser.2=admin
                forceSync=no
                skipACL=yes
                admin.enableServer=false
                """);
        assertThat(config.sessions()).isEqualTo(new SessionConfig(2000, 4000, 40000, false, false, true));
        assertThat(config.storage().dataDir()).isEqualTo(Path.of("/var/lib/zk"));
        assertThat(config.storage().dataLogDir()).isEqualTo(Path.of("/var/log/zk"));
        assertThat(config.storage().snapshotTxns()).isEqualTo(5000);
        assertThat(config.storage().forceSync()).isFalse();
        assertThat(config.listen().clientAddress()).isEqualTo(new InetSocketAddress("127.0.0.1", 2181));
        assertThat(config.limits().connectionsPerAddressMax()).isEqualTo(7);
        assertThat(config.admin().words()).containsExactly("stat", "ruok", "mntr");
        assertThat(config.admin().httpEnabled()).isFalse();
        assertThat(config.access().options().skipAcl()).isTrue();
        assertThat(config.access().providers()).containsEntry("1", "org.example.Provider");
        assertThat(config.access().options().saslSuperUsers()).containsExactly("root", "admin");
    }

    @Test
    void nothingSetGivesTheDefaults() throws IOException {
        ServerConfig config = accepted(SMALLEST);
        assertThat(config.sessions()).isEqualTo(new SessionConfig(3000, 6000, 60000, false, false, true));
        assertThat(config.storage().dataLogDir()).isEqualTo(Path.of("/data"));
        assertThat(config.storage().forceSync()).isTrue();
        assertThat(config.limits().connectionsPerAddressMax()).isEqualTo(60);
        assertThat(config.limits().recordBytesMax()).isEqualTo(1048575);
        assertThat(config.limits().recordExtraBytesMax()).isEqualTo(1048575);
        assertThat(config.listen().clientAddress()).isEqualTo(new InetSocketAddress(2181));
        assertThat(config.admin().words()).isEmpty();
        assertThat(config.serverId()).isZero();
    }

    @Test
    void purgingIsOnUnlessItIsSwitchedOff() throws IOException {
        assertThat(accepted(SMALLEST).purge()).isEqualTo(new PurgeConfig(3, Duration.ofHours(24), false));
        assertThat(accepted(SMALLEST + "autopurge.snapRetainCount=5").purge().asked())
                .as("the number alone asks for nothing, as with the original")
                .isFalse();
        assertThat(accepted(SMALLEST + "autopurge.purgeInterval=24").purge().asked())
                .isTrue();
        assertThat(accepted(SMALLEST + "autopurge.purgeInterval=-1").purge().isOn())
                .isFalse();
        assertThat(accepted(SMALLEST + "autopurge.purgeInterval=1\nautopurge.snapRetainCount=9")
                        .purge())
                .isEqualTo(new PurgeConfig(9, Duration.ofHours(1), true));
    }

    @Test
    void theFileBeatsTheCommandLineAndTheLastLineWins() throws IOException {
        systemProperties.setProperty("zookeeper.snapCount", "1000");
        assertThat(accepted(SMALLEST).storage().snapshotTxns()).isEqualTo(1000);
        assertThat(accepted(SMALLEST + "snapCount=10\nsnapCount=20").storage().snapshotTxns())
                .isEqualTo(20);
    }

    @Test
    void propertiesAreReadWithTheTolerantRulesOfJava() throws IOException {
        systemProperties.setProperty("zookeeper.snapCount", "0x100");
        systemProperties.setProperty("jute.maxbuffer", "#ffff");
        ServerConfig config = accepted(SMALLEST);
        assertThat(config.storage().snapshotTxns()).isEqualTo(256);
        assertThat(config.limits().recordBytesMax()).isEqualTo(0xffff);
    }

    @Test
    void theBareNameOfTheForceWarningCountsAndThePrefixedOneWins() throws IOException {
        systemProperties.setProperty("fsync.warningthresholdms", "20");
        assertThat(accepted(SMALLEST).storage().fsyncWarnMs()).isEqualTo(20);
        systemProperties.setProperty("zookeeper.fsync.warningthresholdms", "30");
        assertThat(accepted(SMALLEST).storage().fsyncWarnMs()).isEqualTo(30);
    }

    @Test
    void theHeadingsOfTheGuideAreAliasesOfTheRealNames() throws IOException {
        ServerConfig config = accepted(SMALLEST + "connectionMaxTokens=5\nrequestThrottleLimit=6\n");
        assertThat(config.connectionThrottle().tokens()).isEqualTo(5);
        assertThat(config.limits().requestThrottle().requestsMax()).isEqualTo(6);
        config = accepted(SMALLEST + "connection_throttle_tokens=7\nconnectionMaxTokens=5\n");
        assertThat(config.connectionThrottle().tokens()).isEqualTo(7);
    }

    @Test
    void whatIsNoSettingOfTheFileBecomesASystemProperty() throws IOException {
        systemProperties.setProperty("zookeeper.snapCount", "9");
        read(SMALLEST + "snapCount=10\nmy.own=thing\nmetricsProvider.x=y\ntickTime=4\n");
        assertThat(systemProperties)
                .containsOnly(entry("zookeeper.snapCount", "10"), entry("zookeeper.my.own", "thing"));
    }

    /** Docker creates a directory when the file of a bind mount is missing. */
    @Test
    void aStandaloneServerIgnoresADirectoryNamedMyid() throws IOException {
        Files.createDirectory(directory.resolve("myid"));
        assertThat(accepted("dataDir=" + directory + "\nclientPort=2181\n").serverId())
                .isZero();
    }

    @Test
    void aFileWhoseEndWasReplacedByNulCharactersIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("torn.cfg"), SMALLEST + "\0\0\0");
        assertThat(ServerConfigReader.read(file, new Properties()).problems())
                .filteredOn(problem -> problem.severity().refuses())
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains("NUL characters"));
    }

    @Test
    void aDataDirectoryWithAControlCharacterIsUsedAsWritten() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("a\tb")).resolve("myid"), "7");
        ServerConfig config = accepted("dataDir=" + directory + "/a\\tb\nclientPort=2181\n");
        assertThat(config.storage().dataDir()).isEqualTo(directory.resolve("a\tb"));
        assertThat(config.serverId()).isEqualTo(7);
    }

    @Test
    void patternsForAlternativeNamesAreIgnoredWhileTheSubjectIdentifiesClients() throws IOException {
        assertThat(accepted(SMALLEST + "ssl.x509.clientCertIdSanMatchRegex=(")
                        .tls()
                        .clientName())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"mail", "SAN"})
    void anUnusableCertificateIdIsRefusedOnlyWhenClientsUseTls(String type) {
        List<Problem> problems = new ArrayList<>();
        List<Setting> entries = List.of(new Setting("ssl.x509.clientCertIdType", type, "zoo.cfg", 1));
        AlternativeNameConfig.read(new Settings("zoo.cfg", null, entries, systemProperties, problems), true);
        assertThat(problems).extracting(Problem::severity).containsExactly(Severity.INVALID);
    }

    @Test
    void negativeLimitsAreReplacedByThoseOfTheSampleConfiguration() throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        EnsembleConfig ensemble = accepted(
                        "dataDir=" + directory + "\ninitLimit=-1\nsyncLimit=-1\nserver.1=a:1:2\nserver.2=b:1:2")
                .ensemble();
        assertThat(List.of(ensemble.initLimit(), ensemble.syncLimit())).containsExactly(10, 5);
    }

    @Test
    void aServerWithoutAnyPortStartsWithAWarning() throws IOException {
        ConfigResult result = read("dataDir=/data");
        assertThat(result).isInstanceOf(ConfigResult.Accepted.class);
        assertThat(result.problems()).extracting(Problem::text).containsExactly("clientPort is not set");
    }

    @Test
    void aMissingFileIsSaidSo() {
        ConfigResult result = ServerConfigReader.read(directory.resolve("no.cfg"), systemProperties);
        assertThat(result.problems()).extracting(Problem::text).containsExactly(directory + "/no.cfg file is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "admin.enableServer, False, True, true",
        "admin.enableServer, no, yes, true",
        "forceSync, false, true, yes",
        "leaderServes, No, on, yes",
        "skipACL, true, false, no",
        "kerberos.removeHostFromPrincipal, TRUE, FALSE, false",
        "kerberos.removeRealmFromPrincipal, yes, no, false"
    })
    void aValueThatMeansTheOppositeGetsAWarning(String key, String misleading, String harmless, String meaning)
            throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        String member = SMALLEST + "dataDir=" + directory
                + "\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n" + key + "=";
        assertThat(problems(read(member + misleading), Severity.WARN))
                .extracting(Problem::text)
                .containsExactly("This value means " + meaning + ", as in ZooKeeper");
        assertThat(read(member + harmless).problems()).isEmpty();
    }

    @Test
    void theEmbeddedDefaultServesOnTheUsualPort() {
        ConfigResult result = ServerConfigReader.embedded(directory, systemProperties);
        assertThat(result.problems()).isEmpty();
        ServerConfig config = ((ConfigResult.Accepted) result).config();
        assertThat(config.listen().clientAddress().getPort()).isEqualTo(2181);
        assertThat(config.sessions().tickMs()).isEqualTo(2000);
        assertThat(config.storage().dataDir()).isEqualTo(directory);
        assertThat(systemProperties).isEmpty();
    }

    @Test
    void theBuiltInDefaultsListenOnLoopbackExceptInTheImage() {
        ConfigResult host = ServerConfigReader.embedded(directory, systemProperties, Map.of());
        ConfigResult image =
                ServerConfigReader.embedded(directory, systemProperties, Map.of("PADDOCK_CONTAINER", "true"));

        assertThat(((ConfigResult.Accepted) host)
                        .config()
                        .listen()
                        .clientAddress()
                        .getAddress()
                        .isLoopbackAddress())
                .isTrue();
        assertThat(((ConfigResult.Accepted) image)
                        .config()
                        .listen()
                        .clientAddress()
                        .getAddress()
                        .isAnyLocalAddress())
                .isTrue();
    }

    private static List<Problem> problems(ConfigResult result, Severity severity) {
        return result.problems().stream()
                .filter(problem -> problem.severity() == severity)
                .toList();
    }

    private ServerConfig accepted(String text) throws IOException {
        ConfigResult result = read(text);
        assertThat(result).as("%s", result.problems()).isInstanceOf(ConfigResult.Accepted.class);
        return ((ConfigResult.Accepted) result).config();
    }

    private ConfigResult read(String text) throws IOException {
        return ServerConfigReader.read(write(text), systemProperties);
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), text, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({
        "2, PT2H",
        "2h, PT2H",
        "90m, PT1H30M",
        "45s, PT45S",
        "500ms, PT0.5S",
        "3d, PT72H",
        "0m, PT0S",
        "-1, PT0S"
    })
    void thePurgeIntervalIsInHoursOrHasAUnit(String written, Duration interval) throws IOException {
        assertThat(accepted(SMALLEST + "autopurge.purgeInterval=" + written)
                        .purge()
                        .interval())
                .isEqualTo(interval);
    }
}
