package io.paddock.cluster.versions;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** The ZooKeeper versions under test, and the settings that their tests share. */
final class Versions {

    static final String UNDER_TEST = "io.paddock.cluster.versions.Versions#underTest";
    static final Duration LIMIT = Duration.ofSeconds(90);

    private Versions() {}

    static List<Named<Installation>> underTest() {
        return Stream.of(System.getProperty("zookeeper.versions", "3.5.10").split(",", -1))
                .map(version -> Named.of(version, Installation.apache(version)))
                .toList();
    }

    static void configure(ServerSetup setup) {
        setup.beginsWithAQuorum()
                .config("extendedTypesEnabled", "true")
                .config("preAllocSize", "256")
                // A failed attempt to lead costs ZooKeeper initLimit, which must stay well below a session's timeout.
                .config("tickTime", "1000")
                .config("maxSessionTimeout", "60000")
                .config("syncLimit", "10")
                .property("zookeeper.jmx.log4j.disable", "true");
    }
}
