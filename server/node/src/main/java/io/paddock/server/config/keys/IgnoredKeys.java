package io.paddock.server.config.keys;

import io.paddock.server.config.keys.Key.Form;
import io.paddock.server.config.keys.Key.Scope;
import java.util.List;

/**
 * The ZooKeeper keys that Paddock recognizes but ignores, each with its meaning in ZooKeeper. {@code Ineffective}
 * reports such a key if its value is not the default.
 */
final class IgnoredKeys {

    private final List<Key> table;

    private IgnoredKeys(List<Key> table) {
        this.table = table;
    }

    static void addTo(List<Key> table) {
        IgnoredKeys keys = new IgnoredKeys(table);
        keys.addEnsemble();
        keys.addElection();
        keys.addObservers();
        keys.addQueues();
        keys.addNetwork();
        keys.addReports();
        keys.addTls();
    }

    private void addEnsemble() {
        String probe = "a reachability check; Paddock connects to all addresses of a server at once instead";
        member(
                Scope.FILE,
                Form.INT,
                "connectToLearnerMasterLimit",
                "0",
                "the timeout for connecting to the leader, in ticks");
        member(
                Scope.FILE,
                Form.INT,
                "quorum.cnxn.threads.size",
                "20",
                "the number of threads that connect to other servers");
        member(Scope.FILE, Form.FLAG, "multiAddress.reachabilityCheckEnabled", "true", probe);
        member(Scope.FILE, Form.INT, "multiAddress.reachabilityCheckTimeoutMs", "1000", probe);
        member(Scope.BARE, Form.FLAG, "zookeeper.multiAddress.reachabilityCheckEnabled", "true", probe);
        member(Scope.BARE, Form.INT, "zookeeper.multiAddress.reachabilityCheckTimeoutMs", "1000", probe);
        member("forceSnapshotSync", "false", "a test switch that sends every learner a snapshot");
        member("leader.closeSocketAsync", "false", "a switch for closing sockets asynchronously; Paddock always does");
        member("learner.closeSocketAsync", "false", "a switch for closing sockets asynchronously; Paddock always does");
        member("learner.asyncSending", "false", "a switch for sending packets asynchronously; Paddock always does");
        member(Scope.BARE, Form.FLAG, "leader.nodelay", "true", "the TCP_NODELAY option; Paddock always sets it");
        member(Scope.BARE, Form.FLAG, "follower.nodelay", "true", "the TCP_NODELAY option; Paddock always sets it");
    }

    private void addElection() {
        member(
                "fastleader.minNotificationInterval",
                "200",
                "the initial interval for resending election notifications, in ms");
        member(
                "fastleader.maxNotificationInterval",
                "60000",
                "the maximum interval for resending election notifications, in ms");
        member(
                "leader.maxTimeToWaitForEpoch",
                "-1",
                "how long a new leader waits for a quorum, in ms",
                "maxTimeToWaitForEpoch");
        member("leaderConnectDelayDuringRetryMs", "100", "the delay between two attempts to connect to a leader");
    }

    private void addObservers() {

        member("observer.reconnectDelayMs", "0", "the delay before an observer reconnects to a leader");
        member("observer.election.DelayMs", "200", "the delay before an observer looks for a leader");
        member(
                "observerMaster.sizeLimit",
                "33554432",
                "the size of an observer master's transaction buffer; Paddock uses paddock.commitLogBytes");
    }

    private void addQueues() {
        String processor = "a setting of the commit processor, which Paddock does not have";
        server("flushDelay", "0", "the delay of a group commit; Paddock adapts it automatically");
        server("maxWriteQueuePollTime", null, "how long a group commit waits for more requests");
        server("intBufferStartingSizeBytes", "1024", "the initial size of a request buffer");
        server(
                "maxResponseCacheSize",
                "400",
                "the size of the response cache; Paddock reads each response from the tree");
        server(
                "maxGetChildrenResponseCacheSize",
                "400",
                "the size of the getChildren response cache; Paddock limits that cache by bytes");
        server("test.allowDiscontinuousProposals", "false", "a setting for ZooKeeper's own tests");
        server("testingonly.initialZxid", null, "a setting for ZooKeeper's own tests");
        server(
                "request_throttle_stall_time",
                "100",
                "the polling interval of a throttled request; Paddock does not poll",
                "requestThrottleStallTime");
        member("forward_learner_requests_to_commit_processor_disabled", "false", processor);
        member("follower.skipLearnerRequestToNextProcessor", "false", processor);
        member("commitProcessor.numWorkerThreads", null, processor);
        member("commitProcessor.maxReadBatchSize", "-1", processor);
        member("commitProcessor.maxCommitBatchSize", "1", processor);
        member("commitProcessor.shutdownTimeout", "5000", processor);
    }

    private void addNetwork() {
        String watches = "a setting of WatchManagerOptimized, which Paddock does not need";
        server(
                "nio.numWorkerThreads",
                null,
                "the number of NIO worker threads; Paddock uses only nio.numSelectorThreads");
        server("nio.directBufferBytes", "65536", "the size of a response buffer");
        server("nio.shutdownTimeout", "5000", "the shutdown timeout of the NIO worker threads");
        server(
                "kerberos.shutdownTimeoutMs",
                "5000",
                "the shutdown timeout of the ticket renewal thread, which Paddock does not have");
        server(
                "netty.advancedFlowControl.enabled",
                "false",
                "a switch for backpressure on clients; Paddock always applies it",
                "advancedFlowControlEnabled");
        server("watcherCleanThreadsNum", "2", watches);
        server("watcherCleanThreshold", "1000", watches);
        server("watcherCleanIntervalInSeconds", "600", watches);
        server("maxInProcessingDeadWatchers", "-1", watches);
        server("bitHashCacheSize", "10", watches);
    }

    private void addReports() {
        String summaries = "a setting of the metrics worker threads, which Paddock does not have";
        String packets = "a setting for logging the last packets between servers";
        String paths = "a setting of the per-path request statistics, which Paddock does not have";
        server("metricsProvider.numWorkerThreads", "1", summaries);
        server("metricsProvider.maxQueueSize", "1000000", summaries);
        server("metricsProvider.workerShutdownTimeoutMs", "1000", summaries);
        member("leader.ackLoggingFrequency", "1000", "the sampling rate of the ack latency metric");
        server("admin.httpVersion", "11", "the HTTP version of the AdminServer");
        server("messageTracker.Enabled", "false", packets);
        server("messageTracker.BufferSize", "10", packets);
        server("pathStats.enabled", "false", paths);
        for (String name : List.of(
                "slotCapacity", "slotDuration", "maxDepth", "sampleRate", "initialDelay", "delay", "topPathMax")) {
            server("pathStats." + name, null, paths);
        }
        // The scripts set the first of these, as ZooKeeper's scripts do.
        server("jmx.log4j.disable", "true", "a setting of Log4j, which ZooKeeper no longer uses");
        server("jmx.log4j.mbean", null, "a setting of Log4j, which ZooKeeper no longer uses");
    }

    private void addTls() {
        String detection = "the timeout for detecting a TLS handshake; Paddock does not block on that";
        server("ssl.handshakeDetectionTimeoutMillis", "5000", detection);
        server("ssl.quorum.handshakeDetectionTimeoutMillis", "5000", detection);
        String reload = "a switch for reloading certificates; Paddock always reloads them";
        server("client.certReload", "false", reload);
        member(Scope.FILE, Form.FLAG, "sslQuorumReloadCertFiles", "false", reload);
        server(
                "netty.server.outstandingHandshake.limit",
                "-1",
                "the limit on concurrent TLS handshakes; in Paddock they do not block other clients",
                "outstandingHandshake.limit");
    }

    /** Adds a key that applies to every server. */
    private void server(String name, String fallback, String meaning, String... aliases) {
        table.add(new Key(name, Scope.PREFIXED, Form.TEXT, fallback, List.of(aliases), false, meaning));
    }

    /** Adds a key that applies only to servers in an ensemble. */
    private void member(String name, String fallback, String meaning, String... aliases) {
        table.add(new Key(name, Scope.PREFIXED, Form.TEXT, fallback, List.of(aliases), true, meaning));
    }

    private void member(Scope scope, Form form, String name, String fallback, String meaning) {
        table.add(new Key(name, scope, form, fallback, List.of(), true, meaning));
    }
}
