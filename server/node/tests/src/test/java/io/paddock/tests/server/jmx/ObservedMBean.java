package io.paddock.tests.server.jmx;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.paddock.testsupport.ServerProcess;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * An MBean as an agent sees it.
 *
 * @param types the types of its attributes
 * @param values the values of its attributes
 * @param operations its operations, with their return types
 */
record ObservedMBean(
        String className, Map<String, String> types, Map<String, Object> values, Map<String, String> operations) {

    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    /** A query to an MBean server. */
    interface MBeanQuery<T> {
        T ask(MBeanServerConnection server) throws IOException, JMException;
    }

    /** Enters the process as monitoring tools on the same machine do. */
    static <T> T ask(ServerProcess process, MBeanQuery<T> question) throws IOException, JMException {
        return ask(localAgent(process), question);
    }

    @SuppressWarnings("BanJNDI") // The other side is a server that this test has started.
    static <T> T ask(String url, MBeanQuery<T> question) throws IOException, JMException {
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(url))) {
            return question.ask(connector.getMBeanServerConnection());
        }
    }

    private static String localAgent(ServerProcess process) throws IOException {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(process.pid()));
            try {
                return machine.startLocalManagementAgent();
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException refused) {
            throw new IOException(refused);
        }
    }

    /** All of ZooKeeper's, by their names without the domain. What differs from one start to the next is a {@code #} in the names. */
    static Map<String, ObservedMBean> all(MBeanServerConnection server) throws IOException, JMException {
        Map<String, ObservedMBean> beans = new TreeMap<>();
        for (ObjectName name : new TreeSet<>(server.queryNames(new ObjectName(DOMAIN + "*"), null))) {
            beans.put(stable(name), of(server, name));
        }
        return beans;
    }

    private static String stable(ObjectName name) {
        return name.toString()
                .substring(DOMAIN.length())
                .replaceAll("_port\\d+", "_port#")
                .replaceAll("=0x[0-9a-f]+", "=0x#")
                .replaceAll("127.0.0.1:\\d+", "127.0.0.1:#");
    }

    private static ObservedMBean of(MBeanServerConnection server, ObjectName name) throws IOException, JMException {
        MBeanInfo info = server.getMBeanInfo(name);
        Map<String, String> types = new TreeMap<>();
        for (MBeanAttributeInfo attribute : info.getAttributes()) {
            types.put(attribute.getName(), (attribute.isIs() ? "is " : "") + attribute.getType());
        }
        Map<String, Object> values = new TreeMap<>();
        server.getAttributes(name, types.keySet().toArray(String[]::new))
                .asList()
                .forEach(attribute -> values.put(attribute.getName(), comparable(attribute.getValue())));
        Map<String, String> operations = new TreeMap<>();
        for (MBeanOperationInfo operation : info.getOperations()) {
            operations.put(operation.getName(), operation.getReturnType());
        }
        return new ObservedMBean(info.getClassName(), types, values, operations);
    }

    private static Object comparable(Object value) {
        return value instanceof Object[] several ? Arrays.asList(several) : value;
    }

    /** All that must be the same for a program that was written for ZooKeeper. */
    String shape() {
        return className + "\n" + types + "\n" + operations;
    }
}
