package io.paddock.server.admin.jmx;

import java.lang.management.ManagementFactory;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Creates the MBean server of this process on first use. Most processes never use it, and creating it at each start
 * would cost about 150 ms and 9 MB.
 */
public final class OnDemandBuilder extends MBeanServerBuilder {

    /** The system property that names the JVM's MBean server builder. */
    private static final String PROPERTY = "javax.management.builder.initial";

    /** The name of the thread that starts the JVM's attach listener, through which tools connect. */
    private static final String PARENT_OF_AGENTS = "Signal Dispatcher";

    /** Makes this class the JVM's builder, unless another builder is configured. Call this only in a process that runs nothing but a server. */
    public static void install() {
        Registrations.mirrorConnections();
        String builder = System.getProperty(PROPERTY);
        if (builder != null && !builder.equals(OnDemandBuilder.class.getName())) {
            return;
        }
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        Thread[] threads = new Thread[group.activeCount() + 1];
        int count = group.enumerate(threads, false);
        for (int i = 0; i < count; i++) {
            if (threads[i].getName().equals(PARENT_OF_AGENTS)) {
                // The JVM loads the builder with the calling thread's context class loader, which the attach listener
                // inherits. If that loader could not find this class, no tool could attach.
                threads[i].setContextClassLoader(OnDemandBuilder.class.getClassLoader());
                System.setProperty(PROPERTY, OnDemandBuilder.class.getName());
                return;
            }
        }
        createNow();
    }

    /**
     * Creates the MBean server now. With {@code -Xrs}, or on another JVM implementation, tools attach on a thread that cannot load this
     * class.
     */
    private static void createNow() {
        System.setProperty(PROPERTY, OnDemandBuilder.class.getName());
        try {
            ManagementFactory.getPlatformMBeanServer();
        } finally {
            System.clearProperty(PROPERTY);
        }
    }

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        return OnDemandServer.around(super.newMBeanServer(defaultDomain, outer, delegate));
    }
}
