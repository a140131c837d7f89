package io.paddock.server.admin.console.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ConnectFailure;
import io.paddock.server.admin.console.members.AskedServer.Route;
import io.paddock.server.admin.verdict.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class StatusQueriesTest {

    private static final String SRVR = "This ZooKeeper instance is not currently serving requests\nIt has no leader\n";
    private static final Route REFUSED = new Route("zk2:2181", command -> {
        throw new ConnectFailure("Cannot connect", new ConnectException());
    });

    private final StatusQueries queries = new StatusQueries();

    private static Route server(long id) {
        return new Route("zk2:2281", command -> command.equals("srvr") ? SRVR : "Id: " + id + "\n");
    }

    @Test
    void aClosedPortDoesNotHideAnOpenOne() {
        Route untrusted = new Route("zk2:2281", command -> {
            throw new IOException("TLS failed", new SSLException("untrusted"));
        });
        assertThat(queries.query(2, List.of(REFUSED, server(2))).isRunning()).isTrue();
        assertThat(queries.query(2, List.of(REFUSED, untrusted)).outcome()).isEqualTo(Outcome.TLS_FAILED);
        assertThat(queries.query(2, List.of(REFUSED)).outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(queries.query(2, List.of()).wasAsked()).isFalse();
    }

    @Test
    void anotherServerAtTheAddressDoesNotCount() {
        AskedServer asked = queries.query(2, List.of(server(7)));
        assertThat(asked.isRunning()).isFalse();
        assertThat(asked.remarks()).singleElement().asString().contains("leads to a server with the ID 7");
    }

    @Test
    void aMissingResponseToPeerIsAFailure() {
        Route frozen = new Route("zk2:2181", command -> {
            if (command.equals("peer")) {
                throw new SocketTimeoutException();
            }
            return SRVR;
        });
        assertThat(queries.query(2, List.of(frozen)).outcome()).isEqualTo(Outcome.SILENT);
    }
}
