package io.paddock.server.runtime.member;

import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the ZooKeeper messages that containers and test suites wait for before they connect. Each message is logged only when the server
 * really is ready. Owned by the thread that admits clients.
 */
final class ReadyLines {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyLines.class);

    /** The id that a standalone server logs, regardless of its {@code myid}. */
    private static final long STANDALONE_ID = 0;

    private final ServerConfig config;
    private boolean auditLogged;

    ReadyLines(ServerConfig config) {
        this.config = config;
    }

    /** Logs that a standalone server accepts requests. */
    void logStandalone() {
        logPrepProcessorStarted(STANDALONE_ID);
        logAuditStatus();
    }

    /** Logs that this server has joined a quorum in this role and serves clients. */
    void member(Mode mode, long electionMs) {
        switch (mode) {
            case LEADER -> {
                LOG.info("LEADING - LEADER ELECTION TOOK - {} MS", electionMs);
                logPrepProcessorStarted(config.serverId());
            }
            case FOLLOWER -> LOG.info("FOLLOWING - LEADER ELECTION TOOK - {} MS", electionMs);
            default -> {} // ZooKeeper's observers log no such line.
        }
        logAuditStatus();
    }

    private void logPrepProcessorStarted(long sid) {
        LOG.info(
                "PrepRequestProcessor (sid:{}) started, reconfigEnabled={}",
                sid,
                config.features().reconfig());
    }

    private void logAuditStatus() {
        if (!auditLogged) {
            auditLogged = true;
            LOG.info("ZooKeeper audit is {}.", config.audit().enabled() ? "enabled" : "disabled");
        }
    }
}
