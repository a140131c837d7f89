package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The AdminServer grants no more than the client port does. {@link HttpsTest} covers client certificates. */
class EnforcedAuthenticationTest {

    /** No HTTP request can satisfy this, as with SASL, and it needs no JAAS file. */
    static final String X509_ENFORCED = """
            enforce.auth.enabled=true
            enforce.auth.schemes=x509
            authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider
            4lw.commands.whitelist=srvr""";

    private static final String DIGEST = "Host: localhost¶X-Paddock-Console: a¶Authorization: digest any:thing";

    @Test
    void aSchemeOtherThanTheEnforcedOneGivesNoAccessToZnodes() throws IOException {
        try (ConsoleServer server = new ConsoleServer(X509_ENFORCED)) {
            for (String line : ConsoleServer.ZNODE_ROUTES) {
                assertThat(server.http(line, DIGEST))
                        .as(line)
                        .startsWith("HTTP/1.1 403 ")
                        .contains("requires authentication with x509");
            }
            assertThat(server.http("GET /commands/mntr", "Host: localhost")).startsWith("HTTP/1.1 200 ");
            assertThat(server.http("GET /console/api/server", DIGEST)).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void enforcedDigestAuthenticationOpensTheConsoleAfterALogin() throws Exception {
        try (ConsoleServer server = new ConsoleServer(
                        "enforce.auth.enabled=true",
                        "enforce.auth.schemes=digest",
                        "4lw.commands.whitelist=wchc",
                        "admin.snapshot.enabled=true");
                Page page = new Page(server.url())) {
            assertThat(page.ask("node", "path", "/").get("code").asText()).isEqualTo("NO_AUTH");
            assertThat(page.ask("activity").get("code").asText()).isEqualTo("NO_AUTH");
            page.change("login", "ann:secret");
            assertThat(page.ask("node", "path", "/").has("stat")).isTrue();

            assertThat(server.http("GET /commands/snapshot", "Authorization: ip"))
                    .startsWith("HTTP/1.1 403 ");
            assertThat(server.http("GET /commands/snapshot?streaming=false", DIGEST))
                    .startsWith("HTTP/1.1 200 ");
            assertThat(server.http("GET /commands/dump", "Host: localhost")).startsWith("HTTP/1.1 403 ");
            assertThat(server.http("GET /commands/dump", DIGEST)).startsWith("HTTP/1.1 200 ");
            assertThat(server.http("GET /commands/watches", "Host: localhost"))
                    .as("the client port answers a whitelisted command without authentication")
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void aForwardedRequestGetsNeitherTheProxysNorTheForwardedIpPermissions() throws Exception {
        try (ConsoleServer server = new ConsoleServer("IPAuthenticationProvider.usexforwardedfor=true");
                Client client = Client.open(server.connectString());
                Page direct = new Page(server.url());
                Page proxied = new Page(server.url(), "X-Forwarded-For", "192.0.2.7, 127.0.0.1")) {
            client.blocking().setAcl("/", List.of(new Acl(Acl.ALL, new AuthId("ip", "127.0.0.1"))), -1);

            assertThat(direct.ask("children", "path", "/").has("names")).isTrue();
            assertThat(proxied.ask("children", "path", "/").get("code").asText())
                    .isEqualTo("NO_AUTH");
        }
    }
}
