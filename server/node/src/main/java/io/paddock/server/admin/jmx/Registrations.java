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
 * Registers the servers of this process with its MBean servers, whichever was created first. This class does nothing
 * until an MBean server exists. It never creates one, because that would cost each start more than all other JMX work.
 *
 * <p>If two servers have the same name, JMX shows the first one, and shows the second after the first has stopped. Any
 * thread.
 */
final class Registrations {

    private static final List<ManagedServer> SERVERS = new ArrayList<>();
    /** By MBean server: what is registered there, and whose it is. */
    private static final Map<MBeanServer, Map<ObjectName, ManagedServer>> REGISTERED = new WeakHashMap<>();

    /** False in an application that embeds the server: it must not be left with a thread that never ends. */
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

    /** For threads that have no time: what is registered is compared by another one. */
    static void refreshSoon() {
        if (!MBeanServerFactory.findMBeanServer(null).isEmpty()) {
            Thread thread = new Thread(Registrations::refresh, "paddock-jmx");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Registers what is missing, and takes away what is not so any more. */
    static synchronized void refresh() {
        List<MBeanServer> places = MBeanServerFactory.findMBeanServer(null);
        if (places.isEmpty()) {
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
        for (MBeanServer place : places) {
            if (mirrorsConnections && !REGISTERED.containsKey(place) && !OnDemandServer.is(place)) {
                ConnectionMirror.start(place);
            }
            Map<ObjectName, ManagedServer> there = REGISTERED.computeIfAbsent(place, first -> new HashMap<>());
            for (ObjectName name : List.copyOf(there.keySet())) {
                if (owners.get(name) != there.get(name)) {
                    there.remove(name);
                    attempt(() -> place.unregisterMBean(name));
                }
            }
            owners.forEach((name, server) -> {
                if (!there.containsKey(name)
                        && attempt(() -> place.registerMBean(beans.get(name).get(), name))) {
                    there.put(name, server);
                }
            });
        }
    }

    interface Change {
        void apply() throws JMException;
    }

    /** Nobody is served worse for an MBean that is missing, or there too long. */
    static boolean attempt(Change change) {
        try {
            change.apply();
            return true;
        } catch (JMException refused) {
            // Not a constant: an agent may come before the server has set up its log.
            LoggerFactory.getLogger(Registrations.class)
                    .info("Cannot register or unregister an MBean: {}", refused.toString());
            return false;
        }
    }
}
