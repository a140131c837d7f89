package io.paddock.server.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.LogLines;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerMemoryTest {

    private static List<String> check(long heapMb, long memoryMb) {
        try (LogLines log = new LogLines(ContainerMemory.class)) {
            ContainerMemory.check(heapMb << 20, memoryMb << 20);
            return log.lines();
        }
    }

    /** The first row is deploy/kubernetes/paddock.yaml. In the last, the JDK does not know the memory. */
    @ParameterizedTest
    @CsvSource({"680, 1024", "1000, 2048", "64, 256", "1000, 0"})
    void aHeapThatFitsIsNotReported(long heapMb, long memoryMb) {
        assertThat(check(heapMb, memoryMb)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1000, 1024, 682", "1000, 512, 341", "1000, 256, 113", "8000, 8192, 5461"})
    void theWarningSuggestsAHeapThatFits(long heapMb, long memoryMb, long suggestedMb) {
        assertThat(check(heapMb, memoryMb)).singleElement().asString().endsWith("ZK_SERVER_HEAP=" + suggestedMb + ".");
        assertThat(check(suggestedMb, memoryMb)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"64, 128", "1000, 64"})
    void noHeapIsSuggestedIfNoneFits(long heapMb, long memoryMb) {
        assertThat(check(heapMb, memoryMb)).singleElement().asString().endsWith("Raise the memory limit.");
    }
}
