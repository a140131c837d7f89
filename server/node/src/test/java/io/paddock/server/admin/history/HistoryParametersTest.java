package io.paddock.server.admin.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.paddock.common.Path;
import io.paddock.server.storage.history.HistoryQuery;
import io.paddock.server.storage.history.Operation;
import io.paddock.server.storage.history.Position;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryParametersTest {

    private static final String FULL =
            "path=/a&recursive=true&since=1&until=2&session=0xff00000000000001&op=delete,setdata&routine=false&limit=5&before=0x10.3";

    @Test
    void everyParameterReachesTheQuery() {
        assertThat(parse(FULL))
                .isEqualTo(new HistoryQuery(
                        Path.of("/a"),
                        true,
                        1,
                        2,
                        0xff00000000000001L,
                        Set.of(Operation.DELETE, Operation.SET_DATA),
                        false,
                        new Position(16, 3),
                        5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            limit=1             | The parameter path is required
            path=a              | The path 'a' is invalid: it does not start with /
            path=/&path=/       | The parameter path is given more than once
            path=/&limit=10001  | limit is 10001; expected 1 to 10000
            path=/&op=remove    | op is 'remove'; expected create, delete, setData, setAcl, reconfig
            path=/&before=-1    | before is '-1'; expected a zxid, such as 0x100000007
            path=/&recursive=1  | recursive is '1'; expected true or false
            path=/&sesion=1     | Unknown parameter 'sesion'
            """)
    void aWrongParameterIsNamed(String query, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(query)).withMessageStartingWith(message);
    }

    @Test
    void anyRequestIsParsedOrRefusedWithAMessage() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        String alphabet = "0123456789x.,-&=/ a";
        for (int round = 0; round < 5_000; round++) {
            StringBuilder query = new StringBuilder(FULL);
            int at = random.nextInt(query.length());
            query.replace(at, at + random.nextInt(3), "" + alphabet.charAt(random.nextInt(alphabet.length())));
            try {
                assertThat(parse(query.toString()).path().isValid()).isTrue();
            } catch (IllegalArgumentException refused) {
                assertThat(refused).as("-Dseed=%d", seed).hasMessageMatching(".*(expected|The pa).*");
            }
        }
    }

    @Test
    void aTimeIsReadInTheZoneOfTheCaller() {
        assertThat(parse("path=/&since=1970-01-01 09:00:01&zone=Asia/Tokyo").sinceMs())
                .isEqualTo(1_000);
        assertThatIllegalArgumentException().isThrownBy(() -> parse("path=/&since=2026&zone=UTC"));
        assertThatIllegalArgumentException().isThrownBy(() -> parse("path=/&since=1h&zone=Mars"));
    }

    private static HistoryQuery parse(String query) {
        return HistoryParameters.parse(new QueryStringDecoder(query, false).parameters());
    }
}
