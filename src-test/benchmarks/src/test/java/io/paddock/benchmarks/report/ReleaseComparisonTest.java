package io.paddock.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.benchmarks.report.ReleaseComparison.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseComparisonTest {

    @Test
    void aStallThatMostRoundsMissFails(@TempDir Path directory) throws IOException {
        Path results = Files.writeString(directory.resolve("results.txt"), """
                | work | figure | Paddock | other |
                | setData-1x1 | operations/s | 1,000 (300 to 1,100) | 1,000 (960 to 1,100) |
                |  | mean operations/s | 860 | 1,000 |
                """);

        assertThat(ReleaseComparison.judge(Rates.read(results, "other").get("setData-1x1")))
                .isEqualTo(Verdict.SLOWER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            900 (500 to 950)    | 1,000 (960 to 1,100)  | PASSED
            899 (500 to 950)    | 1,000 (960 to 1,100)  | SLOWER
            800 (700 to 1,200)  | 1,000 (600 to 1,100)  | SLOWER
            950 (500 to 990)!   | 1,000 (960 to 1,100)! | PASSED
            950 (500 to 990)!!  | 1,000 (960 to 1,100)  | DISTURBED
            800 (700 to 900)    | 1,000 (960 to 1,100)! | DISTURBED
            """)
    void theMediansDecideUnlessRoundsWereDisturbed(String own, String release, Verdict verdict, @TempDir Path directory)
            throws IOException {
        Path results = Files.writeString(directory.resolve("results.txt"), """
                | work | figure | Paddock | other |
                | setData-1x1 | operations/s | %s | %s |
                """.formatted(own, release));

        assertThat(ReleaseComparison.judge(Rates.read(results, "other").get("setData-1x1")))
                .isEqualTo(verdict);
    }
}
