package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.tls.TlsSettings;
import io.paddock.common.tls.TlsSettings.ClientCertificate;
import io.paddock.server.config.members.MembersTest;
import io.paddock.server.config.parse.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid TLS values do not prevent the start. Each is reported with its key, and none weakens a check. */
class TlsConfigTest {

    private static final String WORKING = "ssl.context.supplier.class=" + MembersTest.Context.class.getName();

    @TempDir
    private Path folder;

    private ConfigResult read(String... lines) throws IOException {
        String text = "dataDir=" + folder + "\nsecureClientPort=2281\n" + String.join("\n", lines) + "\n";
        return ServerConfigReader.read(Files.writeString(folder.resolve("zoo.cfg"), text), new Properties());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=TLSv9",
                "enabledProtocols=TLSv9",
                "ciphersuites=NONE",
                "clientAuth=perhaps",
                "crl=yes",
                "sslProvider=GnuTLS",
                "context.supplier.class=a.Missing"
            })
    void anInvalidValueIsNamedWithItsKey(String line) throws IOException {
        assertWarnsOf("ssl." + line, read(WORKING, "ssl." + line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "keyStore.type=DER",
                "keyStore.location=none.jks",
                "keyStore.location=none.bin",
                "trustStore.location=none.pem",
                "server.trustStore.location=none.pem"
            })
    void aStoreThatCannotBeLoadedIsNamedWithItsKey(String line) throws IOException {
        assertWarnsOf("ssl." + line, read("ssl.keyStore.location=own.jks", "ssl." + line));
    }

    private static TlsConfig tls(ConfigResult result) {
        return ((ConfigResult.Accepted) result).config().tls();
    }

    private static void assertWarnsOf(String line, ConfigResult result) {
        assertThat(tls(result).clients()).isNotNull();
        assertThat(result.problems()).anySatisfy(problem -> {
            assertThat(problem.severity()).isEqualTo(Problem.Severity.WARN);
            assertThat(problem.sentence()).contains(line);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "yes, true",
        "ture, true",
        "no, false",
        "OFF, false",
        "0, false",
        "false # not here, false",
        "\"false\", false",
        "true # false, true"
    })
    void anInvalidBooleanTurnsACheckOffOnlyIfItClearlyMeansThat(String value, boolean checks) throws IOException {
        TlsSettings tls = tls(read(
                        WORKING,
                        "ssl.hostnameVerification=" + value,
                        "ssl.clientHostnameVerification=" + value,
                        "ssl.ocsp=" + value,
                        "ssl.allowReverseDnsLookup=" + value,
                        "ssl.clientAuth=" + value))
                .clients();
        assertThat(new boolean[] {tls.checksServerName(), tls.checksClientName(), tls.revocationQuestions()})
                .containsOnly(checks);
        assertThat(tls.reverseNames()).isFalse();
        assertThat(tls.clientCertificate()).isEqualTo(ClientCertificate.NEED);
    }

    @ParameterizedTest
    @CsvSource({"SSL, TLSv1.3 TLSv1.2", "tls, TLSv1.3 TLSv1.2", "tlsv1.2, TLSv1.2"})
    void theProtocolMayBeSpelledAsJavaAllows(String value, String protocols) throws IOException {
        assertThat(tls(read(WORKING, "ssl.protocol=" + value)).clients().protocols())
                .containsExactly(protocols.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void fipsModeForbidsReverseDnsLookups(boolean fipsMode, boolean allowed) throws IOException {
        TlsConfig tls = tls(read(WORKING, "ssl.allowReverseDnsLookup=true", "fips-mode=" + fipsMode));
        assertThat(tls.clients().reverseNames()).isEqualTo(allowed);
        Map<String, String> keys = Map.of("fips-mode", String.valueOf(fipsMode));
        assertThat(TlsSettings.read("ssl.quorum.", keys::get, true).reverseNames())
                .isEqualTo(allowed);
    }

    @Test
    void anInvalidFileNameIsRefusedWithItsKey() throws IOException {
        assertThat(read("ssl.keyStore.location=a\\u0000b.jks").problems()).anySatisfy(problem -> {
            assertThat(problem.severity().refuses()).isTrue();
            assertThat(problem.sentence()).contains("Invalid file name", "ssl.keyStore.location=");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.authProvider=custom, No auth provider configured",
        "ssl.x509.clientCertIdSanExtractMatcherGroupIndex=1, has no group 1"
    })
    void aMistakeThatWouldChangeTheIdentityOfClientsIsRefused(String line, String reason) throws IOException {
        ConfigResult result =
                read(WORKING, "ssl.x509.clientCertIdType=SAN", "ssl.x509.clientCertIdSanMatchType=2", line);
        assertThat(result.problems()).anySatisfy(problem -> {
            assertThat(problem.severity().refuses()).isTrue();
            assertThat(problem.sentence()).contains(line, reason);
        });
    }
}
