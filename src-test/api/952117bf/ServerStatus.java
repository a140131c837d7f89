package io.paddock.server.admin;

import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.ensemble.Ensemble;

/** The tests of 1.1.0 parse responses with this internal class, which {@link StatusParser} has replaced. */
public record ServerStatus(String srvr, String peer) {
    public static Ensemble membership(String text) {
        return StatusParser.membership(text);
    }

    public long zxid() {
        return StatusParser.srvr(srvr).zxid();
    }

    public long observerLagMs() {
        return StatusParser.peer(peer).observerLagMs();
    }
}
