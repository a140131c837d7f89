package io.paddock.server.admin;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Who has asked this server for what during the last minute.
 *
 * @param samples drawn from all requests; of each measure they have the shares of the whole
 * @param slow the last requests that took long, the newest first
 * @param totals since the server has started
 */
public record ActivityView(List<Sample> samples, List<Slow> slow, Totals totals) {

    /** By what activity is compared. */
    public enum Measure {
        REQUESTS,
        /** Of requests and replies. */
        BYTES,
        /** Nanoseconds from the arrival of a request to its reply. */
        TIME
    }

    public record Totals(long requests, long bytes, long nanos) {

        public static final Totals NONE = new Totals(0, 0, 0);

        public Totals plus(Totals other) {
            return new Totals(requests + other.requests, bytes + other.bytes, nanos + other.nanos);
        }
    }

    /**
     * A request.
     *
     * @param type null for one that does not exist
     * @param path what it was about; null if that is no path
     */
    public record Asked(InetSocketAddress client, long session, OpCode type, Path path) {}

    /**
     * A request that was drawn.
     *
     * @param perSecond for how much of everything it stands, in units of the measure
     */
    public record Sample(Measure measure, double perSecond, Asked asked) {}

    /**
     * A request that took long.
     *
     * @param answeredMs wall clock
     */
    public record Slow(Asked asked, int bytes, long ms, long answeredMs) {

        /** For the log; control characters in a path would forge lines. */
        @Override
        public String toString() {
            String path =
                    asked.path() == null ? "" : " " + asked.path().toString().replaceAll("\\p{Cntrl}", "?");
            return "%s%s of %s, session 0x%x, took %d ms (%d bytes)"
                    .formatted(asked.type(), path, asked.client(), asked.session(), ms, bytes);
        }
    }
}
