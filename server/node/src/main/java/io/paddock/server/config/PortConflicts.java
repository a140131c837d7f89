package io.paddock.server.config;

import io.paddock.server.config.ConfigResult.ListeningPort;
import io.paddock.server.config.ConfigResult.ListeningPort.Use;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds two settings of one server that use the same port. Without this check, the bind error would suggest that another process uses the
 * port. A conflict is fatal only if the server needs both ports in order to start.
 */
final class PortConflicts {

    private static final String ALL_INTERFACES = "0.0.0.0";
    private static final String JMX = "com.sun.management.jmxremote.";

    private final Settings settings;
    private final List<ListeningPort> listeners = new ArrayList<>();

    private PortConflicts(Settings settings) {
        this.settings = settings;
    }

    /** Reports the conflicts, and returns all ports that the server binds. */
    static List<ListeningPort> report(Settings settings, ServerConfig config, OwnPorts own) {
        PortConflicts ports = new PortConflicts(settings);
        ports.addClientPort(config.listen().clientAddress(), Keys.CLIENT_PORT, "the client port", own);
        ports.addClientPort(config.listen().secureAddress(), Keys.SECURE_CLIENT_PORT, "the secure client port", own);
        if (config.ensemble() != null && own.at() != null) {
            ports.addPeerPorts(config.ensemble(), config.serverId(), own.at());
        }
        if (config.admin().httpEnabled()) {
            ports.add(
                    Keys.ADMIN_PORT,
                    config.admin().httpHost(),
                    config.admin().httpPort(),
                    Use.OPTIONAL,
                    BindFailure.changeAddress("admin.serverAddress"));
        }
        ports.listeners.addAll(monitoringPorts(settings, config.metrics()));
        ports.reportPairs();
        return List.copyOf(ports.listeners);
    }

    /** Returns the ports for metrics and JMX. The server cannot start without them. */
    static List<ListeningPort> monitoringPorts(Settings settings, MetricsConfig metrics) {
        PortConflicts ports = new PortConflicts(settings);
        if (metrics.hasMetricsPort()) {
            ports.add(
                    Keys.HEALTH_PORT,
                    metrics.address(),
                    metrics.port(),
                    Use.REQUIRED,
                    BindFailure.changeAddress("metricsPortAddress"));
        }
        if (metrics.hasProviderPort()) {
            ports.add(
                    Keys.METRICS_PORT,
                    metrics.httpHost(),
                    metrics.httpPort(),
                    Use.REQUIRED,
                    BindFailure.changeAddress("metricsProvider.httpHost"));
        }
        if (metrics.https() != null) {
            ports.add(
                    Keys.METRICS_HTTPS_PORT,
                    metrics.httpHost(),
                    metrics.https().port(),
                    Use.REQUIRED,
                    BindFailure.changeAddress("metricsProvider.httpHost"));
        }
        ports.addJmxPort("port");
        ports.addJmxPort("rmi.port");
        return ports.listeners;
    }

    private void add(Key key, String host, int port, Use use, String addressAdvice) {
        listeners.add(new ListeningPort(key.name(), settings.find(key), host, port, use, addressAdvice));
    }

    private void addClientPort(InetSocketAddress address, Key key, String nameInLine, OwnPorts own) {
        if (address == null) {
            return;
        }
        String host = address.getAddress().getHostAddress();
        if (settings.isSet(key)) {
            add(key, host, address.getPort(), Use.REQUIRED, BindFailure.changeAddress(key.name() + "Address"));
        } else {
            String name = nameInLine + " in " + own.at().key();
            listeners.add(new ListeningPort(
                    name,
                    own.at(),
                    host,
                    address.getPort(),
                    Use.REQUIRED,
                    "Correct " + own.at().key() + " or the myid file"));
        }
    }

    private void addPeerPorts(EnsembleConfig ensemble, long sid, Setting line) {
        Peer self = ensemble.ensemble().peer(sid);
        if (self == null) {
            return;
        }
        Use election = self.addresses().size() == 1 ? Use.REQUIRED : Use.REDUNDANT;
        String advice = BindFailure.changeServerLine(sid);
        for (Peer.Address address : self.addresses()) {
            String host = ensemble.listenOnAllAddresses() ? ALL_INTERFACES : address.host();
            listeners.add(new ListeningPort(
                    "the quorum port in " + line.key(), line, host, address.quorumPort(), Use.LEARNERS, advice));
            listeners.add(new ListeningPort(
                    "the election port in " + line.key(), line, host, address.electionPort(), election, advice));
            add(Keys.OBSERVER_MASTER_PORT, host, ensemble.observers().masterPort(), Use.LEARNERS, advice);
        }
    }

    private void addJmxPort(String property) {
        Setting port = settings.property(JMX + property);
        Setting host = settings.property(JMX + "host");
        if (port != null && port.value().matches("[0-9]{1,5}")) {
            listeners.add(new ListeningPort(
                    port.key(),
                    port,
                    host == null ? ALL_INTERFACES : host.value(),
                    Integer.parseInt(port.value()),
                    Use.REQUIRED,
                    BindFailure.changeAddress(JMX + "host")));
        }
    }

    private void reportPairs() {
        for (int i = 0; i < listeners.size(); i++) {
            ListeningPort first = listeners.get(i);
            for (ListeningPort second : listeners.subList(i + 1, listeners.size())) {
                if (conflict(first, second)) {
                    settings.report(
                            first.use() == Use.REQUIRED && second.use() == Use.REQUIRED
                                    ? Severity.UNSTARTABLE
                                    : Severity.ERROR,
                            second.at() == null ? first.at() : second.at(),
                            "Port conflict: " + first.name() + " and " + second.name() + " both use port "
                                    + first.port(),
                            "a different port for each");
                }
            }
        }
    }

    private static boolean conflict(ListeningPort first, ListeningPort second) {
        boolean mayShare = first.name().equals(second.name())
                || (first.use() == Use.LEARNERS && second.use() == Use.LEARNERS)
                || (first.name().startsWith(JMX) && second.name().startsWith(JMX));
        return first.port() == second.port() && first.port() != 0 && !mayShare && overlap(first.host(), second.host());
    }

    /**
     * Returns true if sockets on these two hosts cannot share a port. Called only for equal ports, so a correct configuration causes no DNS
     * lookup.
     */
    static boolean overlap(String firstHost, String secondHost) {
        try {
            InetAddress first = InetAddress.getByName(firstHost);
            if (first.isAnyLocalAddress() || firstHost.equals(secondHost)) {
                return true;
            }
            InetAddress second = InetAddress.getByName(secondHost);
            return second.isAnyLocalAddress() || first.equals(second);
        } catch (UnknownHostException e) {
            return firstHost.equals(secondHost) || secondHost.equals(ALL_INTERFACES);
        }
    }
}
