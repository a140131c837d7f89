package io.paddock.server.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Explains why a configured port cannot be bound, and which setting to change. Every listening port uses these
 * messages.
 */
public final class BindFailure {

    private BindFailure() {}

    /**
     * Returns the cause and the remedy, without a final period.
     *
     * @param portKey the key that sets the port
     * @param addressAdvice what to do if the address is wrong
     */
    public static String explain(InetSocketAddress address, Throwable cause, String portKey, String addressAdvice) {
        if (address.isUnresolved()) {
            return "DNS lookup of " + address.getHostString() + " failed. " + addressAdvice;
        }
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String reason = root.getMessage() == null ? root.toString() : root.getMessage();
        if (reason.contains("in use")) {
            return reason + ". Stop the process that uses the port, or change " + portKey;
        }
        if (isNonLocal(address.getAddress())) {
            return address.getAddress().getHostAddress() + " is not an address of this machine. " + addressAdvice;
        }
        if (reason.contains("Permission denied") && address.getPort() < 1024) {
            return reason + ". Ports below 1024 need the capability CAP_NET_BIND_SERVICE; grant it, or change "
                    + portKey;
        }
        return reason + ". Check " + portKey;
    }

    /** Returns the advice for a port whose address has its own key. */
    public static String changeAddress(String addressKey) {
        return "Set " + addressKey + " to a local address, or to 0.0.0.0 for all interfaces";
    }

    /** Returns the advice for a port whose address comes from this server's {@code server.N} line. */
    public static String changeServerLine(long sid) {
        return "Correct server." + sid + " or the myid file. If other servers reach this one through NAT, set"
                + " quorumListenOnAllIPs=true";
    }

    private static boolean isNonLocal(InetAddress address) {
        try {
            return !address.isAnyLocalAddress()
                    && !address.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(address) == null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
