package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.List;

/** Running servers of each contender with the tree of {@link TrafficServers}, started when they are first asked for. */
interface Servers {
    /** Those of the command line that can be had in this form. */
    List<Contender> contenders();

    /** Over which the connections of the load are spread. */
    List<Target> targets(Contender contender) throws IOException;

    /** All that work for the load. */
    List<BenchedServer> processes(Contender contender) throws IOException;

    /** For reads whose length counts: the floors answer all alike. */
    default Servers withoutFloors() {
        Servers all = this;
        return new Servers() {
            @Override
            public List<Contender> contenders() {
                return all.contenders().stream().filter(each -> !each.isFloor()).toList();
            }

            @Override
            public List<Target> targets(Contender contender) throws IOException {
                return all.targets(contender);
            }

            @Override
            public List<BenchedServer> processes(Contender contender) throws IOException {
                return all.processes(contender);
            }
        };
    }
}
