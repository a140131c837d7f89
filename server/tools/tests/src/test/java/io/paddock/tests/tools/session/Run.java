package io.paddock.tests.tools.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.server.journal.SessionId;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.SuperUser;
import java.io.IOException;
import java.util.Map;

/** The result of one run of {@code paddock} in this process. */
record Run(int exitCode, String out, String err) {

    static Run paddock(String... arguments) throws InterruptedException {
        return as(SuperUser.AUTH, arguments);
    }

    static Run as(String credentials, String... arguments) throws InterruptedException {
        Outcome outcome = InProcess.paddock(Map.of("ZOO_AUTH", credentials), arguments);
        return new Run(outcome.exitCode(), outcome.out(), outcome.err());
    }

    static Run session(long id, String servers) throws InterruptedException {
        return paddock("session", SessionId.text(id), "--server", servers);
    }

    static JsonNode story(long id, String servers) throws IOException, InterruptedException {
        return paddock("session", SessionId.text(id), "--json", "--server", servers)
                .json();
    }

    JsonNode json() throws IOException {
        if (out.isEmpty()) {
            throw new IOException(err);
        }
        return new ObjectMapper().readTree(out);
    }

    /** The output with single spaces, for sentences that are wrapped. */
    String words() {
        return out.replaceAll("\\s+", " ");
    }
}
