package io.paddock.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ListingTest {

    @Test
    void aLongListIsSplitIntoShortPiecesWithoutLoss() {
        Map<Long, List<String>> watches =
                new TreeMap<>(Map.of(1L, Collections.nCopies(100_000, "/a"), 2L, List.of(), 255L, List.of("/b")));
        List<String> pieces = new ArrayList<>();

        WatchText.wchc(watches).forEachRemaining(pieces::add);

        assertThat(String.join("", pieces)).isEqualTo("0x1\n" + "\t/a\n".repeat(100_000) + "0x2\n0xff\n\t/b\n\n");
        assertThat(pieces).allMatch(piece -> piece.length() < Listing.CHUNK_CHARS + 10);
    }
}
