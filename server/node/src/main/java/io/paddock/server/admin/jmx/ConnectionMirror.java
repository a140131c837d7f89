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
 * Registers the MBeans of connections in an MBean server that {@link OnDemandBuilder} did not create, and keeps them up to date.
 * Such a server exists when an agent asks for it before the main method runs, or when another builder is configured.
 *
 * <p>Owned by its own thread, which runs until the process exits.
 */
final class ConnectionMirror {

    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    /** With many connections the updates come less often, so that they take at most 5 % of a core. */
    private static final int PAUSE_TO_WORK = 20;

    private final MBeanServer place;

    /** The latest values of each registered connection. Read by the threads of JMX clients. */
    private final Map<ObjectName, Supplier<Bean>> latest = new ConcurrentHashMap<>();

    private ConnectionMirror(MBeanServer place) {
        this.place = place;
    }

    static void start(MBeanServer place) {
        Thread thread = new Thread(new ConnectionMirror(place)::run, "paddock-jmx-connections");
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
                Registrations.attempt(() -> place.unregisterMBean(name));
                latest.remove(name);
            }
        }
        now.forEach((name, bean) -> {
            if (latest.put(name, bean) == null) {
                Registrations.attempt(() -> place.registerMBean(live(name, bean), name));
            }
        });
    }

    /** @param first answers a call that is in flight while the connection is unregistered */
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
