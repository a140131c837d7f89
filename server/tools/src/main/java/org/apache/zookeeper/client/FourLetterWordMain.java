package org.apache.zookeeper.client;

import io.paddock.client.FourLetterWord;
import java.io.IOException;

/** The program that asks a four-letter word where there is no {@code nc}; health checks of containers call it. */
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
            String answer = secure
                    ? FourLetterWord.askOverTls(args[0], port, args[2])
                    : FourLetterWord.ask(args[0], port, args[2]);
            // Whole lines, then an empty one, whatever the answer ends with.
            answer.lines().forEach(System.out::println);
            System.out.println();
        } catch (NumberFormatException e) {
            end("The port " + args[1] + " is not a number from 1 to 65535.");
        } catch (IOException | IllegalArgumentException e) {
            end(e.getMessage());
        }
    }

    private static void end(String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}
