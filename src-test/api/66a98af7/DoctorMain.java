package io.paddock.server.doctor;

import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The tests of 1.0.0 call this internal class in place of {@code zkDoctor.sh}. The adapter calls what that script calls today. */
public final class DoctorMain {

    private static final int EXIT_CODE_OFFSET = 10;

    private DoctorMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(EXIT_CODE_OFFSET + run(arguments, System.getenv(), System.out, System.err));
    }

    public static int run(String[] arguments, Map<String, String> environment, PrintStream out, PrintStream err)
            throws InterruptedException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("PADDOCK_ALIAS", "zkDoctor.sh");
        String[] call = Stream.concat(Stream.of("doctor"), Stream.of(arguments)).toArray(String[]::new);
        return PaddockMain.run(new Terminal(out, err, variables), call);
    }
}
