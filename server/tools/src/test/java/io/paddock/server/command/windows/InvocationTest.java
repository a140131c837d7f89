package io.paddock.server.command.windows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvocationTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --config=c stop                 | stop --config c                   | false | false
            stop -s zk2                     | stop --server zk2                 | true  | false
            stop --user me                  | stop --user wrong                 | true  | false
            --user me member leave          | member leave                      | true  | true
            shell --user me:secret          | shell --user wrong                | true  | false
            shell --user me --auth-file f   | shell --user wrong --auth-file f  | true  | false
            shell --user me --timeout 5 ls  | shell -timeout 5 ls               | false | true
            shell -server zk2 ls -s / -h    | shell --server zk2 ls -s / -h     | false | false
            log -- --config c               | log -- --config c                 | false | false
            start --help                    | start --help                      | true  | false
            """)
    void commonOptionsMayAppearAnywhereBeforeTheRest(String line, String ordered, boolean needsParser, boolean asks) {
        Invocation call = Invocation.parse(List.of(line.split(" ", -1)));
        assertThat(String.join(" ", call.forParser())).isEqualTo(ordered);
        assertThat(call.needsParser()).isEqualTo(needsParser);
        assertThat(call.asksForPassword()).isEqualTo(asks);
    }

    @Test
    void noRandomLineThatNamesAnotherServerActsOnTheLocalOne() {
        List<String> words =
                List.of("stop", "shell", "", "=", "-", "--", "-s", "--server=zk2", "--user", "--timeout", "--config=c");
        Random random = new Random(1);
        for (int round = 0; round < 10_000; round++) {
            List<String> line = random.ints(random.nextInt(6), 0, words.size())
                    .mapToObj(words::get)
                    .toList();
            Invocation call = Invocation.parse(line);
            assertThat(call.forParser()).as("%s", line).doesNotContainNull();
            if (call.action().equals("stop") && call.rest().isEmpty() && !call.needsParser()) {
                assertThat(line).doesNotContain("-s", "--server=zk2");
            }
        }
    }
}
