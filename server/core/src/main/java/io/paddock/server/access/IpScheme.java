package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Scheme {@code ip}: the address that a connection comes from. An ACL names an address or the first bits of one, {@code
 * address/bits}. Every auth packet is accepted and adds nothing, since the address is known from the start.
 */
final class IpScheme implements Scheme {

    static final String NAME = "ip";

    private static final int KNOWN_SLOTS = 4096;

    /** No address is longer, unless it is padded with zeros. */
    private static final int KNOWN_LENGTH_MAX = 64;

    /** @param prefix null if the text is none */
    private record Known(String text, AddressPrefix prefix, boolean isAddress) {}

    /**
     * Each entry of a list is compared at each request, and to read it takes twenty times as long as that. Any thread: a slot holds what is
     * immutable, so one that is stale only costs time.
     */
    private final Known[] known = new Known[KNOWN_SLOTS];

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isValid(String id) {
        return AddressPrefix.parse(id) != null;
    }

    @Override
    public boolean matches(String own, String id) {
        AddressPrefix prefix = read(id).prefix;
        Known client = read(own);
        return prefix != null && client.isAddress && prefix.matches(client.prefix.address());
    }

    /** Looks the address up once for each prefix length in use. */
    @Override
    public Function<String, Collection<String>> index(Set<String> ids) {
        Map<Integer, Map<String, List<String>>> byLength = new TreeMap<>();
        for (String id : ids) {
            AddressPrefix prefix = AddressPrefix.parse(id);
            if (prefix != null) {
                byLength.computeIfAbsent(prefix.bits(), first -> new HashMap<>())
                        .computeIfAbsent(prefix.key(prefix.bits()), first -> new ArrayList<>())
                        .add(id);
            }
        }
        return own -> {
            AddressPrefix client = read(own).prefix;
            List<String> found = new ArrayList<>();
            if (client != null) {
                byLength.forEach((bits, networks) -> found.addAll(networks.getOrDefault(client.key(bits), List.of())));
            }
            return found;
        };
    }

    private Known read(String text) {
        int slot = text.hashCode() & KNOWN_SLOTS - 1;
        Known found = known[slot];
        if (found == null || !found.text.equals(text)) {
            AddressPrefix prefix = AddressPrefix.parse(text);
            found = new Known(text, prefix, prefix != null && text.indexOf('/') < 0);
            if (text.length() <= KNOWN_LENGTH_MAX) {
                known[slot] = found;
            }
        }
        return found;
    }

    @Override
    public boolean isAuthenticated() {
        return false;
    }

    @Override
    public Decision onPacket(byte[] auth, List<AuthId> who) {
        return Decision.accepted(who);
    }
}
