package io.paddock.server.command.trial;

import io.paddock.common.TextFile;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.remote.ClientAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Generates the configuration files for {@code paddock trial}, which runs Paddock as an observer of an existing ensemble. They are derived
 * from the settings of one member. Every setting is copied unless it is listed here, so the observer also gets security keys and limits
 * that are unknown to this class.
 *
 * @param host the address at which other servers reach the observer
 * @param port the first of {@link #PORTS} consecutive ports
 * @param forwardsWrites true if the observer's clients may change the ensemble's data
 */
record ObserverConfig(
        MemberSettings member,
        Ensemble members,
        long id,
        String host,
        int port,
        Path directory,
        boolean forwardsWrites) {

    static final String LOOPBACK = "127.0.0.1";

    /** The number of ports: one each for plaintext clients, TLS clients, replication and elections. */
    static final int PORTS = 4;

    /**
     * Keys that name the member's files and addresses, open further ports, or would prevent the observer from creating and purging its own
     * data.
     */
    private static final Pattern OMITTED_KEYS = Pattern.compile(
            "dataLogDir|dynamicConfigFile|oraclePath|quorumListenOnAllIPs|(secureC|c)lientPort(Address)?"
                    + "|metricsPort.*|(metricsProvider|admin|autopurge|jmx)\\..*|(datadir|db)\\.autocreate");

    /** The omitted keys that can be checked only on the member's machine, because they name its files or its interfaces. */
    private static final Pattern LOCAL_KEYS =
            Pattern.compile("dataLogDir|dynamicConfigFile|oraclePath|quorumListenOnAllIPs|(datadir|db)\\.autocreate");

    /** A {@code server.N} line with which the member listens on all its interfaces. */
    private static final Pattern WILDCARD_LINE = Pattern.compile("(0\\.0\\.0\\.0|\\[[0:]*]):.*");

    /** Properties that name the member's logs, or open its JMX port. */
    private static final Pattern OMITTED_PROPERTIES = Pattern.compile(
            "(zookeeper\\.(log|root|tracelog|admin|jmx)|log4j2?|logback|paddock\\.(log|start)|com\\.sun\\.management"
                    + "|javax\\.management|java\\.rmi|java\\.util\\.logging)\\..*");

    String zooCfg() {
        Map<String, String> own = ownKeys();
        StringBuilder text = new StringBuilder(
                "# The observer's own settings. With reconfigEnabled=true it would join as a follower.\n");
        own.forEach((key, value) -> append(text, key, value));
        text.append("server." + id + "=" + EnsembleText.line(self()) + "\n");
        // Omit the version, so that this list can never replace a member's list.
        text.append("\n# The members of the running ensemble.\n");
        EnsembleText.write(members).lines().filter(Keys::isMemberKey).forEach(line -> text.append(line + "\n"));
        text.append("\n# Copied from the member's zoo.cfg and JVM flags.\n");
        member.keys().forEach((key, value) -> {
            if (!own.containsKey(key)
                    && !Keys.isMemberKey(key)
                    && !OMITTED_KEYS.matcher(key).matches()) {
                append(text, key, value);
            }
        });
        return text.toString();
    }

    /** Returns the member's settings that {@link #zooCfg} leaves out, and that {@link MemberCheck} can check on this machine. */
    String memberOnly() {
        StringBuilder text = new StringBuilder(
                "# The member's settings that the observer does not use. paddock trial checks them together with zoo.cfg.\n");
        member.keys().forEach((key, value) -> {
            boolean isChecked = key.startsWith(Keys.SERVER)
                    ? !WILDCARD_LINE.matcher(value).matches()
                    : OMITTED_KEYS.matcher(key).matches()
                            && !LOCAL_KEYS.matcher(key).matches();
            if (isChecked) {
                append(text, key, value);
            }
        });
        return text.toString();
    }

    /**
     * Returns the observer's own {@code server.N} entry. It has no client address, because clients that follow {@code /zookeeper/config}
     * would try to connect to that loopback address.
     */
    private Peer self() {
        return new Peer(id, List.of(new Peer.Address(host, port + 2, port + 3)), false, null);
    }

    private Map<String, String> ownKeys() {
        Map<Key, Object> own = new LinkedHashMap<>();
        own.put(Keys.PEER_TYPE, "observer");
        own.put(Keys.RECONFIG_ENABLED, false);
        own.put(Keys.STANDALONE_ENABLED, false);
        own.put(Keys.REFUSE_WRITES, !forwardsWrites);
        own.put(Keys.DATA_DIR, directory.resolve("data"));
        own.put(Keys.PURGE_INTERVAL, 1);
        if (!hasTlsPort() || hasPublicPlaintextPort()) {
            own.put(Keys.CLIENT_PORT, port);
            own.put(Keys.CLIENT_PORT_ADDRESS, LOOPBACK);
        }
        if (hasTlsPort()) {
            own.put(Keys.SECURE_CLIENT_PORT, port + 1);
            own.put(Keys.SECURE_CLIENT_PORT_ADDRESS, LOOPBACK);
        }
        own.put(Keys.ADMIN_ENABLED, false);
        String allowed = member.keys().getOrDefault(Keys.WORDS_WHITELIST.name(), "");
        own.put(Keys.WORDS_WHITELIST, allowed.isEmpty() ? "mntr" : allowed + ",mntr"); // The report needs mntr.
        Map<String, String> byName = new LinkedHashMap<>();
        own.forEach((key, value) -> byName.put(key.name(), value.toString()));
        return byName;
    }

    private boolean hasTlsPort() {
        return member.keys().containsKey(Keys.SECURE_CLIENT_PORT.name())
                || members.peers().stream().anyMatch(peer -> peer.secureClient() != null);
    }

    /**
     * Returns true if the member has a plaintext client port that other hosts can reach. Otherwise an observer with TLS must not open a
     * plaintext port, because its clients could bypass the check of client certificates.
     */
    private boolean hasPublicPlaintextPort() {
        if (members.peers().stream()
                .anyMatch(peer -> peer.client() != null
                        && ClientAddresses.isLoopback(peer.client().host()))) {
            return false;
        } else if (member.keys().containsKey(Keys.CLIENT_PORT.name())) {
            return !ClientAddresses.isLoopback(member.keys().getOrDefault(Keys.CLIENT_PORT_ADDRESS.name(), ""));
        }
        return members.peers().stream().allMatch(peer -> peer.client() != null);
    }

    private static void append(StringBuilder text, String key, String value) {
        text.append(escape(key).replaceAll("[ :=]", "\\\\$0") + "=" + escape(value) + "\n");
    }

    private static String escape(String text) {
        return TextFile.propertyValue(text).replace("\n", "\\n").replace("\r", "\\r");
    }

    /**
     * Returns the text of {@code zookeeper-env.sh}. It also resets variables that the user's shell profile may have set to the member's
     * files and ports.
     */
    String environment() throws IOException {
        List<String> flags = new ArrayList<>();
        for (Map.Entry<String, String> property : member.properties().entrySet()) {
            String flag = "-D" + property.getKey() + "=" + property.getValue();
            if (OMITTED_PROPERTIES.matcher(property.getKey()).matches()) {
                continue;
            } else if (flag.chars().anyMatch(Character::isWhitespace)) {
                throw new IOException(
                        "The value of the member's flag -D" + property.getKey()
                                + " has a space, which SERVER_JVMFLAGS cannot hold. Change it in your copy of the command line.");
            }
            flags.add(flag);
        }
        return "# Copied from the member's JVM flags.\n"
                + "ZK_SERVER_HEAP=" + (member.heapBytes() == 0 ? "" : member.heapBytes() >> 20) + "\n"
                + "SERVER_JVMFLAGS=" + quoted(String.join(" ", flags)) + "\n"
                + "\n# The observer uses no files outside this directory, and no JMX port.\n"
                + "ZOOCFG=zoo.cfg\n"
                + "ZOO_LOG_DIR=" + quoted(directory.resolve("logs").toString()) + "\n"
                + "PADDOCK_SKIP_CONFIG_RECORD=true\n"
                + "JVMFLAGS=\nZOOPIDFILE=\nZOO_DATADIR_AUTOCREATE_DISABLE=\nJMXPORT=\nJMXLOCALONLY=\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
