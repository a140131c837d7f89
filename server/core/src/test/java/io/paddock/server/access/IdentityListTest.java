package io.paddock.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityListTest {

    private static AuthId user(int number) {
        return new AuthId("digest", "\u00fcser" + number + ":hash");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void addingAnIdentityNeverChangesAnExistingList(long seed) {
        Random random = new Random(seed);
        List<List<AuthId>> lists = new ArrayList<>(List.of(List.of()));
        List<List<AuthId>> models = new ArrayList<>(List.of(List.of()));
        for (int step = 0; step < 1_000; step++) {
            int from = Math.max(0, lists.size() - 1 - (random.nextInt(8) == 0 ? random.nextInt(5) : 0));
            AuthId added = user(random.nextInt(300));
            List<AuthId> model = new ArrayList<>(models.get(from));
            if (!model.contains(added)) {
                model.add(added);
            }
            lists.add(IdentityList.with(lists.get(from), added));
            models.add(model);
        }
        for (int i = 0; i < lists.size(); i++) {
            assertThat(lists.get(i)).isEqualTo(models.get(i));
            assertThat(IdentityList.bytes(lists.get(i))).isEqualTo(IdentityList.bytes(models.get(i)));
        }
    }

    /** Copies would take 80 GB. */
    @Test
    void allListsOfAConnectionTakeMemoryInProportionToTheLongest() {
        List<List<AuthId>> lists = new ArrayList<>(List.of(List.of()));
        for (int i = 0; i < 200_000; i++) {
            lists.add(IdentityList.with(lists.get(i), user(i)));
        }
        assertThat(lists.get(200_000).size()).isEqualTo(200_000);
        assertThat(lists.get(100).contains(user(99))).isTrue();
        assertThat(lists.get(100).contains(user(100))).isFalse();
    }
}
