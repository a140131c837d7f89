package io.paddock.simulation;

import java.time.Duration;

/**
 * Runs seeds outside of any build. The arguments are the first seed, the seconds and the threads; or a seed and {@code print} for its trace.
 * {@code -Dprofile} names a {@link Profile} or is {@code directed}. {@code -Dseeds} limits the number of seeds.
 */
final class Soak {

    private Soak() {}

    public static void main(String[] args) throws InterruptedException {
        SeedRunner runner = new SeedRunner(Long.decode(args[0]), System.getProperty("profile", "full"));
        if (args[1].equals("print")) {
            runner.replay();
            runner.failures().forEach(failure -> failure.printStackTrace(System.out));
        } else {
            int threads = args.length > 2 ? Integer.parseInt(args[2]) : 1;
            runner.run(threads, Duration.ofSeconds(Long.parseLong(args[1])), Long.getLong("seeds", Long.MAX_VALUE));
        }
        System.out.println(runner);
        System.exit(runner.failures().isEmpty() ? 0 : 1);
    }
}
