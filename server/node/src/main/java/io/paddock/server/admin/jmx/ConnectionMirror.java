package io.paddock.server.admin.jmx;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.management.DynamicMBean;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Registers the MBeans of connections in a plain MBean server, and keeps them up to date. This is needed if {@link OnDemandBuilder} did not
 * create the MBean server, which then cannot show these MBeans on demand. Such a server exists when an agent creates it before the main
 * method runs, or when another builder is configured.
 *
 * <p>Owned by its own thread, which runs until the process exits.
 */
final class ConnectionMirror {

    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    /**
     * The pause after an update is at least this multiple of the time that the update took. With many connections the updates are less
     * frequent, so that they use at most 5 % of a core.
     */
    private static final int PAUSE_TO_WORK = 20;

    private final MBeanServer mbeanServer;

    /** The latest values of each registered connection. Read by the threads of JMX clients. */
    private final Map<ObjectName, Supplier<Bean>> latest = new ConcurrentHashMap<>();

    private ConnectionMirror(MBeanServer mbeanServer) {
        this.mbeanServer = mbeanServer;
    }

    static void start(MBeanServer mbeanServer) {
        Thread thread = new Thread(new ConnectionMirror(mbeanServer)::run, "paddock-jmx-connections");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            long startNanos = System.nanoTime();
            update();
            LockSupport.parkNanos(Math.max(PAUSE_NANOS_MIN, PAUSE_TO_WORK * (System.nanoTime() - startNanos)));
        }
    }

    private void update() {
        Map<ObjectName, Supplier<Bean>> now = new HashMap<>();
        Registrations.servers().forEach(server -> now.putAll(server.connections()));
        for (ObjectName name : List.copyOf(latest.keySet())) {
            if (!now.containsKey(name)) {
                Registrations.attempt(() -> mbeanServer.unregisterMBean(name));
                latest.remove(name);
            }
        }
        now.forEach((name, bean) -> {
            if (latest.put(name, bean) == null) {
                Registrations.attempt(() -> mbeanServer.registerMBean(live(name, bean), name));
            }
        });
    }

    /** @param first the fallback for a call that is in flight while the connection is being unregistered */
    private Object live(ObjectName name, Supplier<Bean> first) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                return method.invoke(latest.getOrDefault(name, first).get(), arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        return Proxy.newProxyInstance(Bean.class.getClassLoader(), new Class<?>[] {DynamicMBean.class}, handler);
    }
}
