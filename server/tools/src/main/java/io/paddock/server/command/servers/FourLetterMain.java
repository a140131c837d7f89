package io.paddock.server.command.servers;

import io.paddock.client.FourLetterWord;
import java.io.IOException;
import java.util.Properties;

/** Runs {@link FourLetterWord} for the scripts, with the {@code --client-configuration} of {@code bin/paddock}. */
public final class FourLetterMain {

    private FourLetterMain() {}

    /** Takes the host, the port, the command, and whether the port needs TLS. */
    public static void main(String[] arguments) {
        try {
            if (Boolean.parseBoolean(arguments[3])) {
                adoptClientConfiguration();
            }
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
        FourLetterWord.main(arguments);
    }

    /** Adds the file's properties to the system properties. {@code bin/paddock} passes its name to a script in a variable. */
    public static void adoptClientConfiguration() throws IOException {
        String file = System.getenv().getOrDefault("PADDOCK_CLIENT_CONFIGURATION", "");
        if (!file.isEmpty()) {
            System.getProperties()
                    .putAll(ClientSettings.read(file, new Properties(), "").properties());
        }
    }
}
