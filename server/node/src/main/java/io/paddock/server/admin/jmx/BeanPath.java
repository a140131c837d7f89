package io.paddock.server.admin.jmx;

import java.util.List;
import java.util.stream.Stream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * The position of an MBean in the MBean tree, such as {@code ReplicatedServer_id1, replica.1, Leader}. The names become
 * numbered key properties, starting at 0 (operations, section 12).
 */
record BeanPath(List<String> names) {

    static final String DOMAIN = "org.apache.ZooKeeperService";

    private static final String FORBIDDEN = ",=:\"*?";

    static BeanPath of(String name) {
        return new BeanPath(List.of(name));
    }

    BeanPath child(String... more) {
        return new BeanPath(Stream.concat(names.stream(), Stream.of(more)).toList());
    }

    ObjectName objectName() {
        StringBuilder text = new StringBuilder(DOMAIN).append(':');
        for (int i = 0; i < names.size(); i++) {
            text.append(i == 0 ? "" : ",").append("name").append(i).append('=').append(quoted(names.get(i)));
        }
        try {
            return new ObjectName(text.toString());
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException("invalid MBean name: " + text, impossible);
        }
    }

    private static String quoted(String name) {
        boolean plain = name.chars().noneMatch(character -> FORBIDDEN.indexOf(character) >= 0);
        return plain ? name : ObjectName.quote(name);
    }
}
