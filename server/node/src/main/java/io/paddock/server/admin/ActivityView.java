package io.paddock.server.admin;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The requests that clients sent to this server during the last minute.
 *
 * @param samples a representative sample of all requests, for each measure
 * @param slow the latest slow requests, newest first
 * @param denied the latest requests that failed with {@code NoAuth}; they may be older than a minute
 * @param totals the totals since the server started
 */
public record ActivityView(List<Sample> samples, List<Slow> slow, List<RequestSummary> denied, Totals totals) {

    /** Returns the same requests with the paths that the function returns: each path itself, or an ancestor. */
    public ActivityView withPaths(UnaryOperator<Path> shorten) {
        return new ActivityView(
                samples.stream()
                        .map(each -> new Sample(
                                each.measure(), each.perSecond(), each.asked().withPath(shorten)))
                        .toList(),
                slow.stream()
                        .map(each ->
                                new Slow(each.asked().withPath(shorten), each.bytes(), each.ms(), each.answeredMs()))
                        .toList(),
                denied.stream().map(each -> each.withPath(shorten)).toList(),
                totals);
    }

    /** The quantity by which activity is ranked. */
    public enum Measure {
        REQUESTS,
        /** The bytes of requests and replies. */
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
     * The sender, type and path of a request.
     *
     * @param type null for an unknown request type
     * @param path null if the request has no path
     * @param isShortened true if the request was for a descendant of the path
     */
    public record RequestSummary(InetSocketAddress client, long session, OpCode type, Path path, boolean isShortened) {

        public RequestSummary(InetSocketAddress client, long session, OpCode type, Path path) {
            this(client, session, type, path, false);
        }

        private RequestSummary withPath(UnaryOperator<Path> shorten) {
            Path shown = path == null ? null : shorten.apply(path);
            return shown == null || shown.equals(path) ? this : new RequestSummary(client, session, type, shown, true);
        }
    }

    /**
     * A sampled request.
     *
     * @param perSecond the load that this sample represents, in units of the measure
     */
    public record Sample(Measure measure, double perSecond, RequestSummary asked) {}

    /**
     * A slow request.
     *
     * @param answeredMs the wall-clock time of the response
     */
    public record Slow(RequestSummary asked, int bytes, long ms, long answeredMs) {

        /** Formats the request for the log. Control characters in the path are replaced, because they could forge log lines. */
        @Override
        public String toString() {
            String path =
                    asked.path() == null ? "" : " " + asked.path().toString().replaceAll("\\p{Cntrl}", "?");
            return "%s%s of %s, session 0x%x, took %d ms (%d bytes)"
                    .formatted(asked.type(), path, asked.client(), asked.session(), ms, bytes);
        }
    }
}
