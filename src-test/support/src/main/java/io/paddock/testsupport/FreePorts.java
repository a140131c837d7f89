package io.paddock.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Ports of this machine for servers that bind them a moment later, or again after a restart. Not those that the system gives to
 * connections and to whoever asks for any port: one of these could take it meanwhile.
 *
 * <p>Usable by any thread.
 */
public final class FreePorts {

    /** Test JVMs that run at the same time use different ranges, because the port of a stopped server looks free. */
    private static final int RANGES = 4;

    private static final int RANGE_SIZE = 5_000;
    private static final int PORT_MIN = 11_000
            + RANGE_SIZE
                    * (int) (Long.getLong(
                                    "paddock.fork", ProcessHandle.current().pid())
                            % RANGES);
    private static final int REMEMBERED = 2_000;

    /** The latest ones: their servers may not have bound them yet. Guarded by the class. */
    private static final ArrayDeque<Integer> GIVEN = new ArrayDeque<>();

    private FreePorts() {}

    public static int one() {
        return some(1).get(0);
    }

    /** All different, also from those that this process was given of late. */
    public static synchronized List<Integer> some(int count) {
        Random random = new Random();
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            int port = PORT_MIN + random.nextInt(RANGE_SIZE);
            if (!GIVEN.contains(port) && isFree(port)) {
                ports.add(port);
                GIVEN.add(port);
            }
        }
        while (GIVEN.size() > REMEMBERED) {
            GIVEN.remove();
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
