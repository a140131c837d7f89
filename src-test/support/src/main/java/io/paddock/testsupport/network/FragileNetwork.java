package io.paddock.testsupport.network;

import java.io.IOException;
import java.util.Collection;

/** A network that loses what a server sends to another, as long as the test wants. Owned by the test, which closes it. */
public interface FragileNetwork extends Network, AutoCloseable {

    /** From now on nothing comes from one server to the other, neither on old connections nor on new ones. */
    void silence(long from, long to) throws IOException;

    /** Silences both directions between this server and the rest of the ensemble. */
    default void isolate(long sid, Collection<Long> ensemble) throws IOException {
        for (long other : ensemble) {
            if (other != sid) {
                silence(sid, other);
                silence(other, sid);
            }
        }
    }

    /** Everything passes again. What was sent meanwhile comes late, if its sender still tries. */
    void heal() throws IOException;

    @Override
    void close() throws IOException;
}
