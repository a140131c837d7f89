package io.paddock.tests.tools.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One run of {@code paddock} in this process. */
record Run(int exitCode, String out, String err) {

    /** The arguments are separated by spaces. */
    static Run of(String auth, String arguments) throws InterruptedException {
        Outcome outcome = InProcess.paddock(Map.of("ZOO_AUTH", auth), arguments.split(" ", -1));
        return new Run(outcome.exitCode(), outcome.out(), outcome.err());
    }

    /** The lines of {@code --json} before the summary. */
    List<JsonNode> changes() throws IOException {
        List<JsonNode> lines = lines();
        return lines.subList(0, lines.size() - 1);
    }

    JsonNode summary() throws IOException {
        List<JsonNode> lines = lines();
        return lines.get(lines.size() - 1).get("summary");
    }

    private List<JsonNode> lines() throws IOException {
        if (out.isEmpty()) {
            throw new IOException("The command failed: " + err);
        }
        return new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(out)
                .readAll(new ArrayList<>());
    }
}
