package io.paddock.server.admin.jmx;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Registers the Paddock servers of this process with its MBean servers, in whichever order they are created. This class does nothing until
 * an MBean server exists. It never creates one, because that would slow down each start more than all other JMX work.
 *
 * <p>If two servers have the same name, JMX shows the first one, and shows the second after the first has stopped. Thread-safe.
 */
final class Registrations {

    private static final List<ManagedServer> SERVERS = new ArrayList<>();
    /** For each MBean server, the registered names and the Paddock server that owns each name. */
    private static final Map<MBeanServer, Map<ObjectName, ManagedServer>> REGISTERED = new WeakHashMap<>();

    /** False in an application that embeds the server, because the thread of a {@link ConnectionMirror} never exits. */
    private static boolean mirrorsConnections;

    private Registrations() {}

    /** From now on, MBean servers that cannot show connections on demand get a {@link ConnectionMirror}. */
    static synchronized void mirrorConnections() {
        mirrorsConnections = true;
    }

    static synchronized void add(ManagedServer server) {
        SERVERS.add(server);
        refresh();
    }

    static synchronized void remove(ManagedServer server) {
        SERVERS.remove(server);
        refresh();
    }

    static synchronized List<ManagedServer> servers() {
        return List.copyOf(SERVERS);
    }

    /** Runs {@link #refresh} on a new thread, for callers that must not block. */
    static void refreshSoon() {
        if (!MBeanServerFactory.findMBeanServer(null).isEmpty()) {
            Thread thread = new Thread(Registrations::refresh, "paddock-jmx");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Registers the missing MBeans, and unregisters the obsolete ones. */
    static synchronized void refresh() {
        List<MBeanServer> mbeanServers = MBeanServerFactory.findMBeanServer(null);
        if (mbeanServers.isEmpty()) {
            return;
        }
        Map<ObjectName, ManagedServer> owners = new LinkedHashMap<>();
        Map<ObjectName, Supplier<Bean>> beans = new HashMap<>();
        for (ManagedServer server : SERVERS) {
            server.beans().forEach((name, bean) -> {
                if (owners.putIfAbsent(name, server) == null) {
                    beans.put(name, bean);
                }
            });
        }
        for (MBeanServer mbeanServer : mbeanServers) {
            if (mirrorsConnections && !REGISTERED.containsKey(mbeanServer) && !OnDemandServer.is(mbeanServer)) {
                ConnectionMirror.start(mbeanServer);
            }
            Map<ObjectName, ManagedServer> registered =
                    REGISTERED.computeIfAbsent(mbeanServer, first -> new HashMap<>());
            for (ObjectName name : List.copyOf(registered.keySet())) {
                if (owners.get(name) != registered.get(name)) {
                    registered.remove(name);
                    attempt(() -> mbeanServer.unregisterMBean(name));
                }
            }
            owners.forEach((name, server) -> {
                if (!registered.containsKey(name)
                        && attempt(
                                () -> mbeanServer.registerMBean(beans.get(name).get(), name))) {
                    registered.put(name, server);
                }
            });
        }
    }

    interface Change {
        void apply() throws JMException;
    }

    /** Applies a change, and returns false if it fails. A failure is only logged, because a missing or stale MBean does not affect clients. */
    static boolean attempt(Change change) {
        try {
            change.apply();
            return true;
        } catch (JMException refused) {
            // The logger is not a constant, because an agent may load this class before the server has set up logging.
            LoggerFactory.getLogger(Registrations.class)
                    .info("Cannot register or unregister an MBean: {}", refused.toString());
            return false;
        }
    }
}
