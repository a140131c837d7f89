package io.paddock.server.command.trial;

import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.status.ZooKeeperVersion;
import io.paddock.server.admin.verdict.Lag;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.doctor.checks.HeapNeed;
import io.paddock.server.doctor.report.ReportJson;
import io.paddock.server.doctor.report.ReportText;
import io.paddock.server.journal.Durations;
import io.paddock.server.metrics.Metric;
import io.paddock.server.remote.Status;
import io.paddock.server.replica.DigestCounts;
import io.paddock.server.space.SizeText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the metrics of the Paddock observer that {@code paddock trial} has attached to an existing ensemble. It reports
 * {@code VERIFIED} only if the observer's tree matched the latest digest from the leader. Used by one thread.
 */
final class TrialReport {

    /** These refused requests get a response, so they are included in {@link Metric#OP_COUNT_TOTAL}. */
    private static final List<Metric> REFUSALS =
            List.of(Metric.OP_COUNT_UNAUTHORIZED, Metric.OP_COUNT_UNIMPLEMENTED, Metric.OP_COUNT_REFUSED_OTHER);

    /** These refusals close the connection without a response. */
    private static final List<Metric> DISCONNECTS = List.of(
            Metric.OP_COUNT_TOO_LONG,
            Metric.CONNECTION_REJECTED,
            Metric.UNSUCCESSFUL_HANDSHAKE,
            Metric.LARGE_REQUESTS_REJECTED,
            Metric.CLIENT_STATE_CONNECTIONS_CLOSED);

    /** The most paths that the text names. */
    private static final int PATHS_MAX = 10;

    private final Status observer;
    private final Lag<Status> lag;
    private final String mntr;
    private final MemberCheck member;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<String> rows = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final String verdict;
    private Exit exit = Exit.OK;

    /**
     * @param lag null if no member has responded
     * @param deniedPaths the paths of the latest requests that failed with {@code NoAuth}
     */
    TrialReport(Status observer, Lag<Status> lag, String mntr, List<String> deniedPaths, MemberCheck member)
            throws IOException {
        this.member = member;
        this.observer = observer;
        this.lag = lag != null && lag.leader().isServing() ? lag : null;
        this.mntr = mntr;
        if (!mntr.contains("\nzk_" + name(Metric.TREE_DIGEST_RESULT) + "\t")) {
            throw new IOException("The server at " + observer.server()
                    + " has sent no digest metrics. It has just lost its leader, or it is not the trial's observer.");
        }
        addObserver();
        addDigests();
        addLag();
        addHeap();
        addRequests();
        addNoAuth(deniedPaths);
        if (member.fails()) {
            warnings.add(MemberCheck.FAILURE);
        }
        verdict = computeVerdict();
    }

    /** The report for an observer that is not serving. */
    TrialReport(Status observer, Path logs, MemberCheck member) {
        this.observer = observer;
        this.member = member;
        this.lag = null;
        this.mntr = "";
        warnings.add(observer.isRunningButNotServing() ? observer.report().reason() : observer.problem());
        warnings.add("Its log is in " + logs + ".");
        verdict = "NOT VERIFIED: The observer at " + observer.server() + " is not serving.";
    }

    /** Whether a request has failed with {@code NoAuth}, according to these metrics. */
    static boolean hasNoAuth(String mntr) {
        return StatusParser.metric(name(Metric.OP_COUNT_NO_AUTH), mntr) > 0;
    }

    /** The figures are missing if the observer is not serving. */
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("passed", exit() == Exit.OK);
        json.put("verified", verdict.startsWith("VERIFIED"));
        json.put("summary", verdict);
        json.put("problems", warnings);
        json.put("observer", observer.server().toString());
        json.putAll(fields);
        json.put("doctor", ReportJson.document(member.report()));
        return json;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(rows);
        lines.addAll(ReportText.entries(member.report()));
        if (!lines.isEmpty()) {
            lines.add("");
        }
        lines.add(verdict);
        warnings.forEach(warning -> lines.add("- " + warning));
        return lines;
    }

    Exit exit() {
        return exit == Exit.OK && !warnings.isEmpty() ? Exit.WARNING : exit;
    }

    private String computeVerdict() {
        long latest = StatusParser.metric(name(Metric.TREE_DIGEST_RESULT), mntr);
        boolean sendsDigests = lag == null
                || lag.leader().version().map(ZooKeeperVersion::hasDigests).orElse(true);
        if (latest == DigestCounts.Result.DIFFERED.value()
                && (hasCaughtUp() || metric(Metric.TREE_DIGESTS_DIFFERED) > 0)) {
            exit = Exit.CRITICAL;
            warnings.add(
                    0,
                    "Run paddock doctor on the ensemble to compare its members; that needs hash in their 4lw.commands.whitelist. If they agree, please report this as a bug.");
            return "NOT VERIFIED: The observer's tree differs from the leader's latest digest.";
        }
        if (latest == DigestCounts.Result.MATCHED.value() && sendsDigests) {
            return metric(Metric.TREE_DIGESTS_DIFFERED) > 0
                    ? "NOT VERIFIED: The latest digest matched, but the trees differed earlier."
                    : "VERIFIED: The observer's tree matched the leader's latest digest. Digests do not cover ACLs.";
        }
        exit = Exit.WARNING;
        if (!sendsDigests) {
            return "NOT VERIFIED: ZooKeeper 3.5 sends no digests, so the trees were not compared.";
        }
        return latest == DigestCounts.Result.DIFFERED.value()
                ? "NOT VERIFIED: No digest has matched since the last snapshot. Repeat the report when the observer has caught up."
                : "NOT VERIFIED: No digest has arrived since the last snapshot or leader change. That needs a write, and digest.enabled=true on the leader.";
    }

    private void addObserver() {
        long joins = Math.max(0, StatusParser.metric("cnt_" + name(Metric.OBSERVER_SYNC_TIME), mntr));
        fields.put("uptime_ms", metric(Metric.UPTIME));
        fields.put("synchronizations", joins);
        row(
                "Observer",
                observer.server() + ", up for " + Durations.text(metric(Metric.UPTIME)) + ", synchronized " + joins
                        + (joins == 1 ? " time" : " times"));
        if (observer.mode() != Mode.OBSERVER) {
            warnings.add("The server runs as " + observer.mode().text()
                    + ", not as an observer. Stop it, and restore reconfigEnabled=false and its server line.");
        }
    }

    private void addDigests() {
        long matched = metric(Metric.TREE_DIGESTS_MATCHED);
        long differed = metric(Metric.TREE_DIGESTS_DIFFERED);
        long early = metric(Metric.TREE_DIGESTS_DIFFERED_EARLY);
        fields.put("digests_matched", matched);
        fields.put("digests_mismatched", differed);
        fields.put("digests_differed_early", early);
        row(
                "Digests",
                (matched + differed + early) + " transactions compared: " + matched + " matched, " + differed
                        + " mismatched, " + early + " differed before a first match");
        if (differed > 0) {
            warnings.add(
                    differed
                            + " compared transactions had different digests. The observer's log names the first, under \"Digests differ\".");
        }
    }

    private boolean hasCaughtUp() {
        return lag != null && lag.stuck().isEmpty();
    }

    private void addLag() {
        fields.put("lag", null);
        if (lag == null) {
            row("Lag", "unknown");
            warnings.add("No member has responded, so the lag is unknown. A TLS port needs --client-configuration.");
            return;
        }
        Status now = lag.learners().isEmpty() ? observer : lag.learners().get(0);
        if (now.isServing()) {
            fields.put("lag", lag.of(now.zxid()));
        }
        row(
                "Lag",
                (now.isServing() ? lag.of(now.zxid()) + " transactions" : "unknown") + " behind "
                        + lag.leader().server());
        if (!hasCaughtUp()) {
            warnings.add(
                    "The observer is more than " + Lag.CATCH_UP.toSeconds()
                            + " s behind. ZooKeeper queues the backlog in its heap without a limit, so stop the trial if the lag grows.");
        }
    }

    private void addHeap() {
        long treeBytes = metric(Metric.TREE_BYTES);
        long neededMb = HeapNeed.megabytes(treeBytes, 1, member.maxBufferBytes());
        long heapMb = metric(Metric.HEAP_LIMIT_BYTES) >> 20;
        fields.put("znodes", metric(Metric.ZNODE_COUNT));
        fields.put("tree_bytes", treeBytes);
        fields.put("needed_heap_bytes", neededMb << 20);
        fields.put("heap_limit_bytes", metric(Metric.HEAP_LIMIT_BYTES));
        row(
                "Heap",
                metric(Metric.ZNODE_COUNT) + " znodes take " + SizeText.of(treeBytes) + " and need a heap of "
                        + neededMb + " MB; the observer has " + heapMb + " MB");
        if (heapMb < neededMb) {
            warnings.add("The heap is too small for this tree and jute.maxbuffer. Set ZK_SERVER_HEAP=" + neededMb
                    + " or more. See docs/deploy/sizing.md.");
        }
    }

    private void addRequests() {
        long sessions = metric(Metric.OP_COUNT_CREATE_SESSION);
        long served = metric(Metric.OP_COUNT_TOTAL)
                - metric(Metric.OP_COUNT_PING)
                - sessions
                - REFUSALS.stream().mapToLong(this::metric).sum();
        fields.put("served", Math.max(0, served));
        fields.put("sessions", sessions);
        fields.put("failed", metric(Metric.OP_COUNT_FAILED));
        row(
                "Served",
                served <= 0
                        ? "no requests, so this trial says nothing about your clients"
                        : served + " requests, " + sessions + (sessions == 1 ? " new session; " : " new sessions; ")
                                + metric(Metric.OP_COUNT_FAILED) + " with an ordinary error such as NoNode");
        Map<String, Long> counts = new LinkedHashMap<>();
        Stream.concat(REFUSALS.stream(), DISCONNECTS.stream()).forEach(metric -> {
            long count =
                    metric(metric) - (metric == Metric.OP_COUNT_UNAUTHORIZED ? metric(Metric.OP_COUNT_NO_AUTH) : 0);
            counts.put(name(metric).replace("op_count_", ""), Math.max(0, count));
        });
        fields.put("refused", counts);
        String refused = counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        row("Refused", refused.isEmpty() ? "nothing" : refused);
        if (!refused.isEmpty()) {
            warnings.add(
                    "Clients were refused. Check whether ZooKeeper refuses them too. Without --allow-writes, refused_other includes every write. docs/operations/reference.md explains these counters.");
        }
    }

    /** An ACL that refuses a client is at work, so this is no problem of the trial. The paths let the operator judge that. */
    private void addNoAuth(List<String> paths) {
        long count = metric(Metric.OP_COUNT_NO_AUTH);
        fields.put("no_auth", count);
        fields.put("no_auth_paths", paths);
        if (count > 0) {
            row(
                    "NoAuth",
                    count + (count == 1 ? " request" : " requests")
                            + (paths.isEmpty()
                                    ? ""
                                    : ", for " + String.join(", ", paths.subList(0, Math.min(PATHS_MAX, paths.size()))))
                            + (paths.size() > PATHS_MAX ? " and others" : "")
                            + "; check that ZooKeeper refuses the same");
        }
    }

    private void row(String label, String text) {
        rows.add(String.format("%-9s %s", label, text));
    }

    /** Returns 0 for a metric that is missing. */
    private long metric(Metric metric) {
        return Math.max(0, StatusParser.metric(name(metric), mntr));
    }

    private static String name(Metric metric) {
        return metric.name().toLowerCase(Locale.ROOT);
    }
}
