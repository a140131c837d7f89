package io.paddock.simulation;

import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.Map;

/**
 * Tries mutations. As a program without arguments, it tries each with its own scenario; one argument selects them by the start of their names.
 * With the start of a name and a number, it tries the matching
 * mutations with every scenario, and with the seeds from 1 to that number.
 */
final class Mutations {
    private static final MutantCompiler COMPILER = new MutantCompiler();
    /** The unchanged program, in which one mutation after the other is put in place. */
    private static final Mutant SHARED = new Mutant(Map.of());

    private Mutations() {}

    public static void main(String[] args) throws Exception {
        Path root = Path.of(System.getProperty("paddock.root", "."));
        for (Mutation mutation : Mutation.all(root)) {
            try {
                if (args.length == 0 || (args.length == 1 && mutation.name().matches("(" + args[0] + ").*"))) {
                    long start = System.nanoTime();
                    String found = find(mutation, root);
                    System.out.printf("%-40s %5d ms  %s%n", mutation, (System.nanoTime() - start) / 1_000_000, found);
                } else if (args.length == 2 && mutation.name().startsWith(args[0])) {
                    search(mutation, root, Long.parseLong(args[1]));
                }
            } catch (IllegalStateException e) {
                System.out.println(mutation + ": " + e.getMessage());
            }
        }
    }

    /**
     * Returns what goes wrong in the mutation's scenario, or null. It first redefines the changed classes in the shared copy of the program. That
     * cannot add or remove a member or a lambda, and does not run static initializers again. So unless it has the expected result, a new copy decides.
     */
    static synchronized String find(Mutation mutation, Path root) throws Exception {
        Map<String, byte[]> classes = COMPILER.compile(mutation, root);
        Instrumentation instrumentation = SelfAgent.load();
        if (instrumentation != null && !mutation.changesSwitch()) {
            String found = SHARED.playRedefined(mutation.caughtBy(), classes, instrumentation);
            if (found != null && found.startsWith(mutation.breaks() + ":")) {
                return found;
            }
        }
        return new Mutant(classes).play(mutation.caughtBy());
    }

    private static void search(Mutation mutation, Path root, long seeds) throws Exception {
        System.out.println(mutation);
        Mutant mutant = new Mutant(COMPILER.compile(mutation, root));
        for (String scenario : Scenarios.names()) {
            String found = mutant.play(scenario);
            if (found != null) {
                System.out.println("  " + scenario + ": " + found);
            }
        }
        for (long seed = 1; seed <= seeds; seed++) {
            String found = mutant.live(seed);
            if (found != null) {
                System.out.println("  seed " + seed + ": " + found);
            }
        }
    }
}
