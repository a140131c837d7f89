package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.testsupport.SuperUser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleLoginTest {

    @Test
    void aPasswordIsCheckedAgainstAllAclsAndTheSuperUser() throws Exception {
        Map<String, String> outcomes = Map.of(
                "ann:old", "verified",
                "ann:new", "verified",
                "ann:wrong", "PASSWORD",
                "ann:", "PASSWORD",
                "an:old", "unverified",
                "bob:any", "unverified",
                "zoë:grün", "verified",
                "zoë:grön", "PASSWORD",
                "super:power", "verified",
                "super:wrong", "PASSWORD");
        try (ConsoleServer server = new ConsoleServer(
                        "DigestAuthenticationProvider.superDigest=" + AccessList.digestId("super", "power"));
                Client client = Client.open(server.connectString())) {
            AccessList one = AccessList.empty().digest("ann", "old", Acl.READ).id("digest", "bob:x", Acl.ALL);
            AccessList other = AccessList.empty().digest("ann", "new", Acl.ALL).digest("zoë", "grün", Acl.ALL);
            client.blocking().create(NewNode.persistent("/one").acl(one.toList()));
            client.blocking().create(NewNode.persistent("/other").acl(other.toList()));
            for (Map.Entry<String, String> login : outcomes.entrySet()) {
                try (Page page = new Page(server.url())) {
                    JsonNode result = page.change("login", login.getKey());
                    assertThat(result.path("code")
                                    .asText(result.path("verified").asBoolean() ? "verified" : "unverified"))
                            .as(login.getKey())
                            .isEqualTo(login.getValue());
                    assertThat(page.change("data", "", "path", "/").path("code").asText())
                            .isEqualTo(result.has("code") ? "LOGIN" : "");
                }
            }
        }
    }

    @Test
    void disablingTheSnapshotCommandDisablesHistoryAndIdentities() throws Exception {
        try (ConsoleServer server = new ConsoleServer("admin.snapshot.enabled=false", SuperUser.LINE);
                Page page = new Page(server.url())) {
            for (String question : List.of("clients", "story", "history")) {
                assertThat(page.ask(question, "path", "/", "id", page.session()).toString())
                        .contains("admin.snapshot.enabled=false");
            }
            for (String command : List.of("sessions", "session_journal?ids=" + page.session(), "history?path=/")) {
                assertThat(server.http("GET /commands/" + command, "Host: localhost¶Authorization: " + SuperUser.AUTH))
                        .startsWith("HTTP/1.1 503")
                        .contains("admin.history.enabled=true");
            }
        }
    }
}
