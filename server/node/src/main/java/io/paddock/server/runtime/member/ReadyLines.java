package io.paddock.server.runtime.member;

import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the ZooKeeper messages that containers and test suites wait for before they connect. Each message is therefore
 * logged only once it is true. Owned by the thread that admits clients.
 */
final class ReadyLines {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyLines.class);

    /** What a standalone server calls itself, whatever its {@code myid} says. */
    private static final long STANDALONE_ID = 0;

    private final ServerConfig config;
    private boolean auditTold;

    ReadyLines(ServerConfig config) {
        this.config = config;
    }

    /** A standalone server takes requests. */
    void alone() {
        decides(STANDALONE_ID);
        tellOfAudit();
    }

    /** A member has joined a quorum in that role, and its clients are served. */
    void member(Mode mode, long electionMs) {
        switch (mode) {
            case LEADER -> {
                LOG.info("LEADING - LEADER ELECTION TOOK - {} MS", electionMs);
                decides(config.serverId());
            }
            case FOLLOWER -> LOG.info("FOLLOWING - LEADER ELECTION TOOK - {} MS", electionMs);
            default -> {} // ZooKeeper's observers say nothing of the kind.
        }
        tellOfAudit();
    }

    private void decides(long sid) {
        LOG.info(
                "PrepRequestProcessor (sid:{}) started, reconfigEnabled={}",
                sid,
                config.features().reconfig());
    }

    private void tellOfAudit() {
        if (!auditTold) {
            auditTold = true;
            LOG.info("ZooKeeper audit is {}.", config.audit().enabled() ? "enabled" : "disabled");
        }
    }
}
