package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code zkMember.sh} where clients must authenticate, and each member has a certificate for its own host. */
@Tag("long")
class SecuredMemberScriptTest {

    private static final String LOGINS = """
            Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_admin="right"; };
            Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="admin" password="right"; };
            Wrong { org.apache.zookeeper.server.auth.DigestLoginModule required username="admin" password="wrong"; };
            """;

    @TempDir
    private Path folder;

    private TestAuthority authority;

    @Test
    void aNewHostJoinsAndLeavesWithTheShellsTlsSettingsAndCredentials() throws Exception {
        authority = TestAuthority.in(folder.resolve("stores"));
        authority.trustStore("trusted.pem");
        Files.writeString(folder.resolve("jaas.conf"), LOGINS);
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(4);
            Installed.Configured first = secured(here, "first", new CertificateBuilder().addSanIpAddress("127.0.0.1"));
            Outcome begun = member(
                    here,
                    first,
                    "Client",
                    "begin",
                    "--host",
                    "127.0.0.1",
                    "--ports",
                    ports.get(0) + ":" + ports.get(1));
            assertThat(begun.exitCode()).as("%s", begun).isZero();

            Installed.Configured second = secured(here, "second", new CertificateBuilder().addSanDnsName("localhost"));
            String[] join = {
                "join", "--host", "localhost", "--ports", ports.get(2) + ":" + ports.get(3), "127.0.0.1:" + first.port()
            };
            assertThat(member(here, second, "Wrong", join).err())
                    .contains("the server rejected the SASL login by DIGEST-MD5 with section Wrong");
            Outcome joined = member(here, second, "Client", join);
            assertThat(joined.out())
                    .as("%s", joined)
                    .containsPattern("server.2=localhost:.*:participant")
                    .doesNotContain(":observer");
            Outcome left = member(here, second, "Client", "leave");
            assertThat(left.out()).as("%s", left).contains("Server 2 is no member any more");
        }
    }

    private Installed.Configured secured(Installed here, String name, CertificateBuilder host) throws Exception {
        Path own = authority.keyStore(name + ".pem", host.subject("CN=" + name));
        return here.configured(
                name,
                "admin.enableServer=false",
                "authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                "sessionRequireClientSASLAuth=true",
                "superUser=admin",
                "client.portUnification=true",
                "ssl.clientAuth=none",
                "ssl.keyStore.location=" + own,
                "sslQuorum=true",
                "ssl.quorum.allowReverseDnsLookup=false", // So localhost is another host than 127.0.0.1.
                "ssl.quorum.keyStore.location=" + own,
                "ssl.quorum.trustStore.location=" + folder.resolve("stores/trusted.pem"));
    }

    private Outcome member(Installed here, Installed.Configured server, String section, String... arguments)
            throws IOException {
        Map<String, String> environment = Map.of(
                "JVMFLAGS",
                "-Djava.security.auth.login.config=" + folder.resolve("jaas.conf"),
                "CLIENT_JVMFLAGS",
                "-Dzookeeper.sasl.clientconfig=" + section + " -Dzookeeper.client.secure=true"
                        + " -Dzookeeper.ssl.trustStore.location=" + folder.resolve("stores/trusted.pem"));
        Stream<String> where = Stream.of("--config", server.file().getParent().toString());
        return here.run(
                environment,
                here.script("zkMember.sh"),
                Stream.concat(where, Stream.of(arguments)).toArray(String[]::new));
    }
}
