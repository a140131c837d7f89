package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.server.election.Candidacy;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records whose equality is written out for a quicker start (decision 0007): a component that is added must not be forgotten there. */
class WrittenEqualityTest {

    private static final int NO_COMPONENT = -1;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "common.Acl",
                "common.AuthId",
                "server.config.members.MemberLine$Address",
                "server.election.Candidacy",
                "server.election.Vote",
                "server.peerport.Endpoint",
                "server.replica.SessionOwner$AtLearner"
            })
    void everyComponentCounts(String name) throws ReflectiveOperationException {
        Class<?> type = Class.forName("io.paddock." + name);
        Object twin = differingIn(NO_COMPONENT, type);
        assertThat(differingIn(NO_COMPONENT, type)).isEqualTo(twin).hasSameHashCodeAs(twin);
        for (int component = 0; component < type.getRecordComponents().length; component++) {
            assertThat(differingIn(component, type)).isNotEqualTo(twin);
        }
    }

    private static Object differingIn(int component, Class<?> type) throws ReflectiveOperationException {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Object[] values = new Object[types.length];
        Arrays.setAll(values, i -> valuesOf(i == component ? 1 : 0).get(types[i]));
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }

    private static Map<Class<?>, Object> valuesOf(int number) {
        return Map.of(
                int.class,
                number,
                long.class,
                (long) number,
                String.class,
                "s" + number,
                AuthId.class,
                new AuthId("ip", "s" + number),
                Candidacy.Kind.class,
                number == 0 ? Candidacy.Kind.VOTER : Candidacy.Kind.OBSERVER);
    }
}
