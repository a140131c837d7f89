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
        addForEnsemble(
                Scope.FILE,
                Form.INT,
                "connectToLearnerMasterLimit",
                "0",
                "the timeout for connecting to the leader, in ticks");
        addForEnsemble(
                Scope.FILE,
                Form.INT,
                "quorum.cnxn.threads.size",
                "20",
                "the number of threads that connect to other servers");
        addForEnsemble(Scope.FILE, Form.FLAG, "multiAddress.reachabilityCheckEnabled", "true", probe);
        addForEnsemble(Scope.FILE, Form.INT, "multiAddress.reachabilityCheckTimeoutMs", "1000", probe);
        addForEnsemble(Scope.BARE, Form.FLAG, "zookeeper.multiAddress.reachabilityCheckEnabled", "true", probe);
        addForEnsemble(Scope.BARE, Form.INT, "zookeeper.multiAddress.reachabilityCheckTimeoutMs", "1000", probe);
        addForEnsemble("forceSnapshotSync", "false", "a test switch that sends every learner a snapshot");
        addForEnsemble(
                "leader.closeSocketAsync", "false", "a switch for closing sockets asynchronously; Paddock always does");
        addForEnsemble(
                "learner.closeSocketAsync",
                "false",
                "a switch for closing sockets asynchronously; Paddock always does");
        addForEnsemble(
                "learner.asyncSending", "false", "a switch for sending packets asynchronously; Paddock always does");
        addForEnsemble(
                Scope.BARE, Form.FLAG, "leader.nodelay", "true", "the TCP_NODELAY option; Paddock always sets it");
        addForEnsemble(
                Scope.BARE, Form.FLAG, "follower.nodelay", "true", "the TCP_NODELAY option; Paddock always sets it");
    }

    private void addElection() {
        addForEnsemble(
                "fastleader.minNotificationInterval",
                "200",
                "the initial interval for resending election notifications, in ms");
        addForEnsemble(
                "fastleader.maxNotificationInterval",
                "60000",
                "the maximum interval for resending election notifications, in ms");
        addForEnsemble(
                "leader.maxTimeToWaitForEpoch",
                "-1",
                "how long a new leader waits for a quorum, in ms",
                "maxTimeToWaitForEpoch");
        addForEnsemble(
                "leaderConnectDelayDuringRetryMs", "100", "the delay between two attempts to connect to a leader");
    }

    private void addObservers() {

        addForEnsemble("observer.reconnectDelayMs", "0", "the delay before an observer reconnects to a leader");
        addForEnsemble("observer.election.DelayMs", "200", "the delay before an observer looks for a leader");
        addForEnsemble(
                "observerMaster.sizeLimit",
                "33554432",
                "the size of an observer master's transaction buffer; Paddock uses paddock.commitLogBytes");
    }

    private void addQueues() {
        String processor = "a setting of the commit processor, which Paddock does not have";
        addForAllServers("flushDelay", "0", "the delay of a group commit; Paddock adapts it automatically");
        addForAllServers("maxWriteQueuePollTime", null, "how long a group commit waits for more requests");
        addForAllServers("intBufferStartingSizeBytes", "1024", "the initial size of a request buffer");
        addForAllServers(
                "maxResponseCacheSize",
                "400",
                "the size of the response cache; Paddock reads each response from the tree");
        addForAllServers(
                "maxGetChildrenResponseCacheSize",
                "400",
                "the size of the getChildren response cache; Paddock limits that cache by bytes");
        addForAllServers("test.allowDiscontinuousProposals", "false", "a setting for ZooKeeper's own tests");
        addForAllServers("testingonly.initialZxid", null, "a setting for ZooKeeper's own tests");
        addForAllServers(
                "request_throttle_stall_time",
                "100",
                "the polling interval of a throttled request; Paddock does not poll",
                "requestThrottleStallTime");
        addForEnsemble("forward_learner_requests_to_commit_processor_disabled", "false", processor);
        addForEnsemble("follower.skipLearnerRequestToNextProcessor", "false", processor);
        addForEnsemble("commitProcessor.numWorkerThreads", null, processor);
        addForEnsemble("commitProcessor.maxReadBatchSize", "-1", processor);
        addForEnsemble("commitProcessor.maxCommitBatchSize", "1", processor);
        addForEnsemble("commitProcessor.shutdownTimeout", "5000", processor);
    }

    private void addNetwork() {
        String watches = "a setting of WatchManagerOptimized, which Paddock does not need";
        addForAllServers(
                "nio.numWorkerThreads",
                null,
                "the number of NIO worker threads; Paddock uses only nio.numSelectorThreads");
        addForAllServers("nio.directBufferBytes", "65536", "the size of a response buffer");
        addForAllServers("nio.shutdownTimeout", "5000", "the shutdown timeout of the NIO worker threads");
        addForAllServers(
                "kerberos.shutdownTimeoutMs",
                "5000",
                "the shutdown timeout of the ticket renewal thread, which Paddock does not have");
        addForAllServers(
                "netty.advancedFlowControl.enabled",
                "false",
                "a switch for backpressure on clients; Paddock always applies it",
                "advancedFlowControlEnabled");
        addForAllServers("watcherCleanThreadsNum", "2", watches);
        addForAllServers("watcherCleanThreshold", "1000", watches);
        addForAllServers("watcherCleanIntervalInSeconds", "600", watches);
        addForAllServers("maxInProcessingDeadWatchers", "-1", watches);
        addForAllServers("bitHashCacheSize", "10", watches);
    }

    private void addReports() {
        String summaries = "a setting of the metrics worker threads, which Paddock does not have";
        String packets = "a setting for logging the last packets between servers";
        String paths = "a setting of the per-path request statistics, which Paddock does not have";
        addForAllServers("metricsProvider.numWorkerThreads", "1", summaries);
        addForAllServers("metricsProvider.maxQueueSize", "1000000", summaries);
        addForAllServers("metricsProvider.workerShutdownTimeoutMs", "1000", summaries);
        addForEnsemble("leader.ackLoggingFrequency", "1000", "the sampling rate of the ack latency metric");
        addForAllServers("admin.httpVersion", "11", "the HTTP version of the AdminServer");
        addForAllServers("messageTracker.Enabled", "false", packets);
        addForAllServers("messageTracker.BufferSize", "10", packets);
        addForAllServers("pathStats.enabled", "false", paths);
        for (String name : List.of(
                "slotCapacity", "slotDuration", "maxDepth", "sampleRate", "initialDelay", "delay", "topPathMax")) {
            addForAllServers("pathStats." + name, null, paths);
        }
        // The scripts set the first of these, as ZooKeeper's scripts do.
        addForAllServers("jmx.log4j.disable", "true", "a setting of Log4j, which ZooKeeper no longer uses");
        addForAllServers("jmx.log4j.mbean", null, "a setting of Log4j, which ZooKeeper no longer uses");
    }

    private void addTls() {
        String detection = "the timeout for detecting a TLS handshake; Paddock does not block on that";
        addForAllServers("ssl.handshakeDetectionTimeoutMillis", "5000", detection);
        addForAllServers("ssl.quorum.handshakeDetectionTimeoutMillis", "5000", detection);
        String reload = "a switch for reloading certificates; Paddock always reloads them";
        addForAllServers("client.certReload", "false", reload);
        addForEnsemble(Scope.FILE, Form.FLAG, "sslQuorumReloadCertFiles", "false", reload);
        addForAllServers(
                "netty.server.outstandingHandshake.limit",
                "-1",
                "the limit on concurrent TLS handshakes; in Paddock they do not block other clients",
                "outstandingHandshake.limit");
    }

    /** Adds a key that applies to every server. */
    private void addForAllServers(String name, String fallback, String meaning, String... aliases) {
        table.add(new Key(name, Scope.PREFIXED, Form.TEXT, fallback, List.of(aliases), false, meaning));
    }

    /** Adds a key that applies only to servers in an ensemble. */
    private void addForEnsemble(String name, String fallback, String meaning, String... aliases) {
        table.add(new Key(name, Scope.PREFIXED, Form.TEXT, fallback, List.of(aliases), true, meaning));
    }

    private void addForEnsemble(Scope scope, Form form, String name, String fallback, String meaning) {
        table.add(new Key(name, scope, form, fallback, List.of(), true, meaning));
    }
}
