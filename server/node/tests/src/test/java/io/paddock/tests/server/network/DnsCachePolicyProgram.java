package io.paddock.tests.server.network;

import io.paddock.client.Client;
import io.paddock.server.runtime.PaddockServer;
import java.util.Arrays;

/**
 * Runs a short program, and prints the DNS cache times of its process. Without a program, it acts as an application
 * that uses the server and the client as libraries. It needs its own process, because Java reads these settings only
 * once.
 */
final class DnsCachePolicyProgram {

    static final String TITLE = "DNS cache times: ";

    private DnsCachePolicyProgram() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Runtime.getRuntime().addShutdownHook(new Thread(DnsCachePolicyProgram::print));
        if (arguments.length == 0) {
            Class.forName(PaddockServer.class.getName());
            Client.builder("localhost:1");
            return;
        }
        String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object) rest);
    }

    private static void print() {
        try {
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            Object found = policy.getMethod("get").invoke(null);
            Object unknown = policy.getMethod("getNegative").invoke(null);
            System.out.println(TITLE + found + " " + unknown);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
