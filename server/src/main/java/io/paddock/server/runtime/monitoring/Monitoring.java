package io.paddock.server.runtime.monitoring;

import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.Maintenance;
import io.paddock.server.admin.MetricsPort;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.console.ClientDoor;
import io.paddock.server.admin.console.Console;
import io.paddock.server.admin.http.AdminPort;
import io.paddock.server.admin.http.Commands;
import io.paddock.server.admin.http.WebPages;
import io.paddock.server.admin.jmx.ManagedServer;
import io.paddock.server.clientport.ClientTls;
import io.paddock.server.clientport.InnerClient;
import io.paddock.server.clientport.WordPort;
import io.paddock.server.config.MetricsConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.Family;
import io.paddock.server.metrics.JvmFamilies;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.member.RunMode;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.runtime.settings.Access;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All by which operators ask a server, as far as it is configured. Called by who assembles the server. */
public final class Monitoring {

    private static final Logger LOG = LoggerFactory.getLogger(Monitoring.class);

    private final ServerConfig config;
    private final Metrics metrics;
    private final ServerState state;
    private final ClientService clients;
    private final ManagedServer management;
    private final WordThread words;
    private final BrowserGuard browsers;
    /** Null if it is not configured; so are the others. */
    private final AdminPort adminPort;

    private MetricsPort metricsPort;
    private JvmFamilies jvm;
    private PauseMonitor pauses;

    public Monitoring(
            ServerParts server, RunMode runMode, Maintenance maintenance, Access access, LargestSubtrees subtrees) {
        this.config = server.config();
        this.metrics = server.metrics();
        this.clients = server.clients();
        this.state = new ServerState(server, runMode, subtrees);
        FourLetterWords answers = new FourLetterWords(config, metrics, state);
        this.words = new WordThread(answers);
        this.management = new ManagedServer(config, metrics, answers, state);
        runMode.onRoleChanged(management::onRoleChanged);
        this.browsers = new BrowserGuard(
                config,
                () -> config.ensemble() == null ? List.of() : runMode.members().hosts());
        ClientAdmission admission = new ClientAdmission(server, access.authenticator());
        WholeData data = new WholeData(access, admission, state, server.database(), runMode.restoration());
        ClientTls clientTls = server.tls().secureClientPort();
        this.adminPort = config.admin().httpEnabled()
                ? new AdminPort(
                        config,
                        new Commands(config, metrics, answers, state),
                        data,
                        maintenance,
                        browsers,
                        config.admin().consoleEnabled()
                                ? new Console(
                                        config,
                                        metrics,
                                        state,
                                        this::enter,
                                        data,
                                        browsers,
                                        clientTls == null ? null : clientTls.tls()::sslContext)
                                : WebPages.NONE,
                        server.tls().adminPort(),
                        metrics)
                : null;
        Gauges.register(server, state);
    }

    /** Lets the pages of the console in, as clients. */
    private Consumer<byte[]> enter(InetSocketAddress from, ClientDoor.Visitor visitor) {
        InnerClient client = clients.port().connect(from, new InnerClient.Listener() {
            @Override
            public void onFrame(byte[] frame) {
                visitor.onFrame(frame);
            }

            @Override
            public void onEnd(String reason) {
                visitor.onEnd(reason);
            }
        });
        return client::send;
    }

    /** What this server is to its clients now. Any thread. */
    public Mode mode() {
        return state.mode();
    }

    /** Answers the four-letter words that come by the client port. */
    public WordPort words() {
        return words;
    }

    /** Opens the port for metrics. Throws {@link IOException} if it cannot be had. */
    public void serveMetrics() throws IOException {
        MetricsConfig wanted = config.metrics();
        if (wanted.provider() != MetricsConfig.Provider.PROMETHEUS) {
            return;
        }
        if (wanted.jvmInfo()) {
            jvm = new JvmFamilies();
            metrics.alsoShow(jvm::now);
        }
        metricsPort = new MetricsPort(
                () -> wanted.totalNames() ? Family.withTotals(metrics.families()) : metrics.families(), browsers);
        InetSocketAddress address = metricsPort.bind(new InetSocketAddress(wanted.httpHost(), wanted.httpPort()));
        LOG.info("Serving metrics on address {}, port {} and URL /metrics", wanted.httpHost(), address.getPort());
    }

    /** Clients may come: opens the AdminServer, watches for pauses and shows the MBeans. */
    @SuppressWarnings("FutureReturnValueIgnored") // The log says if the AdminServer cannot listen; the server goes on.
    public void start() {
        if (adminPort != null) {
            adminPort.open();
        }
        if (config.pauses().enabled()) {
            pauses = new PauseMonitor(config.pauses(), metrics.newCounters());
            pauses.start();
        }
        InetSocketAddress address = clients.address();
        management.show(address == null ? -1 : address.getPort());
    }

    /** Closes its own ports. Words are answered until {@link #stop}. */
    public void closePorts() throws InterruptedException {
        if (pauses != null) {
            pauses.stop();
        }
        if (metricsPort != null) {
            metricsPort.close();
        }
        if (adminPort != null) {
            adminPort.close();
        }
        management.close();
        if (jvm != null) {
            jvm.close();
        }
    }

    public void stop() {
        words.stop();
    }
}
