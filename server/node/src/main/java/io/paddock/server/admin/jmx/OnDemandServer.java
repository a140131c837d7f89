package io.paddock.server.admin.jmx;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;

/**
 * An MBean server that also shows the MBeans of connections without registering them, because there can be tens of
 * thousands. Those MBeans exist only during a call that concerns them. They are put into a temporary MBean server for
 * that call, so each method treats them like any other MBean. Thread-safe.
 */
final class OnDemandServer implements InvocationHandler {

    private static final Set<String> QUERIES = Set.of("queryNames", "queryMBeans");
    private static final List<String> CONNECTIONS = Arrays.asList(ManagedServer.CLIENTS, ManagedServer.LEARNERS);
    /** The number of key properties in the name of a connection's MBean: 4 on a standalone server, and 6 on an ensemble member. */
    private static final Set<Integer> DEPTHS = Set.of(4, 6);

    private final MBeanServer registered;
    private final AtomicBoolean used = new AtomicBoolean();

    private OnDemandServer(MBeanServer registered) {
        this.registered = registered;
    }

    static MBeanServer around(MBeanServer registered) {
        return (MBeanServer) Proxy.newProxyInstance(
                OnDemandServer.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class},
                new OnDemandServer(registered));
    }

    static boolean is(MBeanServer server) {
        return Proxy.isProxyClass(server.getClass()) && Proxy.getInvocationHandler(server) instanceof OnDemandServer;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (!used.getAndSet(true)) {
            Registrations.refresh(); // Servers that started before this MBean server are not registered yet.
        }
        ObjectName target =
                arguments != null && arguments.length > 0 && arguments[0] instanceof ObjectName name ? name : null;
        try {
            if (QUERIES.contains(method.getName())) {
                Object found = method.invoke(registered, arguments);
                return mayMatchConnections(target) ? withConnections((Set<?>) found, target, method, arguments) : found;
            }
            return method.invoke(isConnection(target) ? temporaryServer(target) : registered, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static Set<?> withConnections(Set<?> found, ObjectName pattern, Method method, Object[] arguments)
            throws ReflectiveOperationException, JMException {
        Set<Object> all = new HashSet<>(found);
        all.addAll((Set<?>) method.invoke(temporaryServer(pattern), arguments));
        return all;
    }

    private static boolean isConnection(ObjectName name) {
        return name != null
                && name.getDomain().equals(BeanPath.DOMAIN)
                && Stream.of("name1", "name3").map(name::getKeyProperty).anyMatch(CONNECTIONS::contains);
    }

    /** Whether the pattern can match a connection's MBean. Most queries cannot, which saves listing the connections. */
    private static boolean mayMatchConnections(ObjectName pattern) {
        if (pattern == null) {
            return true;
        }
        Set<String> properties = pattern.getKeyPropertyList().keySet();
        return (pattern.isDomainPattern() || pattern.getDomain().equals(BeanPath.DOMAIN))
                && properties.stream().allMatch(property -> property.startsWith("name"))
                && (pattern.isPropertyListPattern() || DEPTHS.contains(properties.size()));
    }

    /**
     * Returns a temporary MBean server with the matching connections. Like every MBean server, it also contains its own delegate MBean.
     *
     * @param wanted a name, a pattern, or null for all connections
     */
    private static MBeanServer temporaryServer(ObjectName wanted) throws JMException {
        MBeanServer temporary =
                new MBeanServerBuilder().newMBeanServer(BeanPath.DOMAIN, null, new MBeanServerDelegate());
        for (ManagedServer server : Registrations.servers()) {
            if (wanted != null && !wanted.isPattern()) {
                register(temporary, wanted, server.connection(wanted));
                continue;
            }
            for (Map.Entry<ObjectName, Supplier<Bean>> connection :
                    server.connections().entrySet()) {
                if (wanted == null || wanted.apply(connection.getKey())) {
                    register(temporary, connection.getKey(), connection.getValue());
                }
            }
        }
        return temporary;
    }

    /** @param connection null if no connection has that name */
    private static void register(MBeanServer temporary, ObjectName name, Supplier<Bean> connection) throws JMException {
        if (connection != null && !temporary.isRegistered(name)) {
            temporary.registerMBean(connection.get(), name);
        }
    }
}
