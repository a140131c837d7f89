package io.paddock.server.admin.jmx;

import java.util.List;
import java.util.stream.Stream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * Where an MBean stands in the tree of them, such as {@code ReplicatedServer_id1, replica.1, Leader}: the names become
 * properties with numbers, from 0 on (operations, section 12).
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
            throw new IllegalStateException("no name for an MBean: " + text, impossible);
        }
    }

    private static String quoted(String name) {
        boolean plain = name.chars().noneMatch(character -> FORBIDDEN.indexOf(character) >= 0);
        return plain ? name : ObjectName.quote(name);
    }
}
