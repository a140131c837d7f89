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

    /** Of the virtual machine: the class that it calls for this. */
    private static final String PROPERTY = "javax.management.builder.initial";

    /** The thread that starts the one in which the virtual machine lets tools in. */
    private static final String PARENT_OF_AGENTS = "Signal Dispatcher";

    /** Has the virtual machine call it, unless somebody has chosen another one. For a process that is a server and nothing else. */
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
                // The class is looked for by the loader of the thread that asks. Without it no tool would get in any
                // more.
                threads[i].setContextClassLoader(OnDemandBuilder.class.getClassLoader());
                System.setProperty(PROPERTY, OnDemandBuilder.class.getName());
                return;
            }
        }
        makeNow();
    }

    /** With {@code -Xrs}, or in another make of Java, tools come in by a thread that could not find this class. */
    private static void makeNow() {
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
