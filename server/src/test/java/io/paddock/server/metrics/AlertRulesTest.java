package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Prometheus accepts a rule with a misspelled metric, and that alert then never fires. */
class AlertRulesTest {

    private static final Path ROOT = Path.of(System.getProperty("paddock.root"));

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theRulesNameExistingMetricsAndRunbooks() throws IOException {
        String rules = Files.readString(ROOT.resolve("deploy/prometheus/space-alerts.yml"));
        assertThat(find("(\\w+_\\w+)", String.join("\n", find("expr: (.*)", rules))))
                .isNotEmpty()
                .isSubsetOf(Arrays.stream(Metric.values()).map(Metric::shownAs).toList());
        assertThat(find("runbook: (.*)", rules))
                .hasSameSizeAs(find("alert: (.*)", rules))
                .allSatisfy(page -> assertThat(ROOT.resolve(page)).isRegularFile());
    }
}
