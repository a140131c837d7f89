package org.apache.zookeeper.client;

import io.paddock.client.FourLetterWord;
import java.io.IOException;

/** Sends a four-letter command and prints the response. Container health checks use it where {@code nc} is not installed. */
public final class FourLetterWordMain {

    private static final String USAGE = "Usage: FourLetterWordMain <host> <port> <cmd> <secure(optional)>";

    private FourLetterWordMain() {}

    public static void main(String[] args) {
        if (args.length < 3 || args.length > 4) {
            System.out.println(USAGE);
            return;
        }
        try {
            int port = Integer.parseInt(args[1]);
            boolean secure = args.length == 4 && Boolean.parseBoolean(args[3]);
            String response = secure
                    ? FourLetterWord.askOverTls(args[0], port, args[2])
                    : FourLetterWord.ask(args[0], port, args[2]);
            // Print complete lines and then an empty line, however the response ends.
            response.lines().forEach(System.out::println);
            System.out.println();
        } catch (NumberFormatException e) {
            fail("The port " + args[1] + " is not a number from 1 to 65535.");
        } catch (IOException | IllegalArgumentException e) {
            fail(e.getMessage());
        }
    }

    private static void fail(String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}
