package io.paddock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ObjectStreamClass;
import org.junit.jupiter.api.Test;

class RefusedExceptionTest {

    /** Remote calls carry exceptions between applications that upgrade at different times. The number is from the 1.1.0 jar. */
    @Test
    void theSerialVersionIsThatOfEarlierReleases() {
        assertThat(ObjectStreamClass.lookup(RefusedException.class).getSerialVersionUID())
                .isEqualTo(-6530551891928344784L);
    }
}
