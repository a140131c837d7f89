package io.paddock.client.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextDiffTest {

    @Test
    void distantEditsGetHunksOfTheirOwn() {
        List<String> before =
                IntStream.rangeClosed(1, 50_000).mapToObj(String::valueOf).toList();
        List<String> after = new ArrayList<>(before);
        after.set(39_999, "changed");
        after.add(1, "added");
        assertThat(String.join("|", TextDiff.unified(before, after)))
                .isEqualTo("@@ -1,4 +1,5 @@| 1|+added| 2| 3| 4"
                        + "|@@ -39997,7 +39998,7 @@| 39997| 39998| 39999|-40000|+changed| 40001| 40002| 40003");
    }

    @Test
    void applyingTheDiffGivesTheSecondText() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            int linesMax = round < 5 ? 8_000 : 30;
            List<String> before = text(random, linesMax);
            List<String> after = text(random, linesMax);
            List<String> patched = new ArrayList<>();
            int next = 0;
            for (String line : TextDiff.unified(before, after)) {
                if (line.startsWith("@@")) {
                    int start = Integer.parseInt(line.substring("@@ -".length(), line.indexOf(','))) - 1;
                    patched.addAll(before.subList(next, start));
                    next = start;
                    continue;
                }
                if (!line.startsWith("+")) {
                    assertThat(line.substring(1)).isEqualTo(before.get(next++));
                }
                if (!line.startsWith("-")) {
                    patched.add(line.substring(1));
                }
            }
            patched.addAll(before.subList(next, before.size()));
            assertThat(patched).isEqualTo(after);
        }
    }

    private static List<String> text(Random random, int linesMax) {
        return random.ints(random.nextInt(linesMax), 0, 3)
                .mapToObj(String::valueOf)
                .toList();
    }
}
