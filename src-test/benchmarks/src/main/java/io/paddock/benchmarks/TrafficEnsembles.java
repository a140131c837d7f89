package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** As {@link TrafficServers}, with three servers of each contender. */
final class TrafficEnsembles implements AutoCloseable {
    /** The compilers of three virtual machines share the processors with the load. */
    private static final long WARM_NANOS = 12_000_000_000L;

    private static final boolean QUORUM_TLS = Boolean.getBoolean("paddock.quorumTls");

    /** The servers that the clients connect to. */
    enum ClientPlacement {
        LEADER,
        FOLLOWER,
        ALL
    }

    private final Options options;
    private final Map<Contender, BenchedEnsemble> ensembles = new EnumMap<>(Contender.class);

    TrafficEnsembles(Options options) {
        this.options = options;
    }

    Servers through(ClientPlacement entrance) {
        return new Servers() {

            @Override
            public List<Target> targets(Contender contender) throws IOException {
                BenchedEnsemble ensemble = get(contender);
                return switch (entrance) {
                    case LEADER -> List.of(Target.plain(ensemble.leader().port()));
                    case FOLLOWER -> List.of(Target.plain(ensemble.follower().port()));
                    case ALL -> ensemble.targets();
                };
            }

            @Override
            public List<BenchedServer> processes(Contender contender) throws IOException {
                return get(contender).members();
            }
        };
    }

    private BenchedEnsemble get(Contender contender) throws IOException {
        BenchedEnsemble ensemble = ensembles.get(contender);
        if (ensemble == null) {
            ensemble = new BenchedEnsemble(contender, options);
            ensembles.put(contender, ensemble);
            if (QUORUM_TLS) {
                new Encryption(ensemble.members().getFirst().directory()).configure(ensemble);
            }
            ensemble.start();
            TrafficServers.fill(ensemble.leader(), TrafficServers.PATHS);
            TrafficServers.warm(ensemble.targets(), Math.min(WARM_NANOS, options.warmNanos()));
        }
        return ensemble;
    }

    @Override
    public void close() throws IOException {
        for (BenchedEnsemble ensemble : ensembles.values()) {
            ensemble.close();
        }
    }
}
