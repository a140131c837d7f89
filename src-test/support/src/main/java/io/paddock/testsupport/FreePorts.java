package io.paddock.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Ports of this machine for servers that bind them a moment later, or again after a restart. Not those that the system gives to
 * connections and to whoever asks for any port: one of these could take it meanwhile.
 *
 * <p>Usable by any thread.
 */
public final class FreePorts {

    private static final int PORT_MIN = 11_000;
    private static final int RANGES = 10;
    private static final int RANGE_SIZE = 2_000;
    private static final int REMEMBERED = 1_000;

    /**
     * Each JVM takes its ports from a range of its own, because the port of a stopped server looks free to other JVMs. This socket marks the range as
     * taken: it is bound to the range's first port until the JVM exits.
     */
    private static final ServerSocket RANGE_CLAIM = claimRange();

    /** The latest ones: their servers may not have bound them yet. Guarded by the class. */
    private static final ArrayDeque<Integer> GIVEN = new ArrayDeque<>();

    private FreePorts() {}

    public static int one() {
        return some(1).get(0);
    }

    /** All different, also from those that this process was given of late. */
    public static synchronized List<Integer> some(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            ports.add(reserve(1));
        }
        forgetOldest();
        return ports;
    }

    /** Returns the first of {@code count} consecutive ports, for a program that derives its other ports from that one. */
    public static synchronized int consecutive(int count) {
        int first = reserve(count);
        forgetOldest();
        return first;
    }

    private static int reserve(int count) {
        Random random = new Random();
        while (true) {
            int first = RANGE_CLAIM.getLocalPort() + random.nextInt(1, RANGE_SIZE - count + 1);
            List<Integer> ports = IntStream.range(first, first + count).boxed().toList();
            if (ports.stream().allMatch(port -> !GIVEN.contains(port) && isFree(port))) {
                GIVEN.addAll(ports);
                return first;
            }
        }
    }

    private static void forgetOldest() {
        while (GIVEN.size() > REMEMBERED) {
            GIVEN.remove();
        }
    }

    private static ServerSocket claimRange() {
        IOException failure = null;
        for (int range = 0; range < RANGES; range++) {
            try {
                return new ServerSocket(PORT_MIN + range * RANGE_SIZE, 1, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                failure = taken;
            }
        }
        throw new UncheckedIOException(
                "All " + RANGES + " port ranges are taken. Run fewer test JVMs at a time.", failure);
    }

    public static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
