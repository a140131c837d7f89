package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.List;

/** Running servers of each contender with the tree of {@link TrafficServers}, started when they are first asked for. */
interface Servers {

    /** Over which the connections of the load are spread. */
    List<Target> targets(Contender contender) throws IOException;

    /** All that work for the load. */
    List<BenchedServer> processes(Contender contender) throws IOException;
}
