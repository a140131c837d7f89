package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Each mutation removes one safeguard, and the simulation must detect the result. This proves that its checks work. */
class MutationTest {

    private static final Path ROOT = Path.of(System.getProperty("paddock.root"));

    /** The default tier runs one in this many mutations. */
    private static final int SAMPLE_STEP = 40;

    @TestFactory
    Stream<DynamicTest> aSampleOfTheMutationsIsDetected() throws IOException {
        return mutations(index -> index % SAMPLE_STEP == 0);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> allOtherMutationsAreDetected() throws IOException {
        return mutations(index -> index % SAMPLE_STEP != 0);
    }

    private static Stream<DynamicTest> mutations(IntPredicate selected) throws IOException {
        List<Mutation> all = Mutation.all(ROOT);
        return IntStream.range(0, all.size())
                .filter(selected)
                .mapToObj(all::get)
                .map(mutation -> DynamicTest.dynamicTest(
                        mutation.name(),
                        () -> assertThat(Mutations.find(mutation, ROOT))
                                .as("what %s finds", mutation.caughtBy())
                                .startsWith(mutation.breaks() + ":")));
    }
}
