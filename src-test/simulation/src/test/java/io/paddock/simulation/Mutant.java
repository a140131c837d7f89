package io.paddock.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A copy of the whole program, beside the real one in the same process, in which some classes are changed. */
final class Mutant {

    /** Loads all of Paddock's classes again: the changed ones from memory, and the others from the class path. */
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> changed;

        Loader(Map<String, byte[]> changed) {
            super(Mutant.class.getClassLoader());
            this.changed = changed;
            setDefaultAssertionStatus(true);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded == null && name.startsWith("io.paddock.")) {
                    byte[] bytes = changed.containsKey(name) ? changed.get(name) : original(name);
                    loaded = defineClass(name, bytes, 0, bytes.length);
                }
                return loaded == null ? super.loadClass(name, resolve) : loaded;
            }
        }
    }

    private interface Run {
        void run() throws ReflectiveOperationException;
    }

    private final Loader loader;

    /** Takes the class files that replace the original ones, by the names of their classes. */
    Mutant(Map<String, byte[]> changed) {
        this.loader = new Loader(changed);
    }

    private static byte[] original(String name) throws ClassNotFoundException {
        try (InputStream in = Mutant.class.getClassLoader().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /**
     * Plays a scenario while these classes are redefined, and then restores them. All other classes stay loaded and compiled, which saves most of the
     * time. Returns null if nothing went wrong, or if the JVM cannot make the change: it replaces only the bodies of methods.
     */
    String playRedefined(String scenario, Map<String, byte[]> changed, Instrumentation instrumentation)
            throws ReflectiveOperationException, UnmodifiableClassException {
        List<ClassDefinition> mutated = new ArrayList<>();
        List<ClassDefinition> originals = new ArrayList<>();
        try {
            for (Map.Entry<String, byte[]> each : changed.entrySet()) {
                // Initialized first, because a static field would keep the mutation after the class is restored.
                Class<?> type = Class.forName(each.getKey(), true, loader);
                mutated.add(new ClassDefinition(type, each.getValue()));
                originals.add(new ClassDefinition(type, original(each.getKey())));
            }
            instrumentation.redefineClasses(mutated.toArray(ClassDefinition[]::new));
        } catch (ClassNotFoundException | UnsupportedOperationException changesStructure) {
            return null;
        }
        try {
            return play(scenario);
        } finally {
            instrumentation.redefineClasses(originals.toArray(ClassDefinition[]::new));
        }
    }

    /** Plays a scenario. Returns what went wrong, in one line, or null. */
    String play(String scenario) throws ReflectiveOperationException {
        Class<?> test = loader.loadClass(Scenarios.classOf(scenario).getName());
        Constructor<?> constructor = test.getDeclaredConstructor();
        constructor.setAccessible(true);
        Method method = test.getDeclaredMethod(scenario);
        method.setAccessible(true);
        return outcome(() -> method.invoke(constructor.newInstance()));
    }

    /** Runs a seed. Returns what went wrong, in one line, or null. */
    String live(long seed) throws ReflectiveOperationException {
        Method method = loader.loadClass(RandomRun.class.getName()).getDeclaredMethod("runFull", long.class);
        method.setAccessible(true);
        return outcome(() -> method.invoke(null, seed));
    }

    private static String outcome(Run run) throws ReflectiveOperationException {
        try {
            run.run();
            return null;
        } catch (InvocationTargetException e) {
            Throwable cause = e.getCause();
            String what = String.valueOf(cause.getMessage())
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("");
            boolean property = cause.getClass().getName().equals(Broken.class.getName());
            return property ? what : "story: " + cause.getClass().getSimpleName() + " " + what;
        }
    }
}
