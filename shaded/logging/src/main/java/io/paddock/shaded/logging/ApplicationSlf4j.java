package io.paddock.shaded.logging;

import java.lang.reflect.Method;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Calls the application's SLF4J, of any version. It uses reflection, because the shaded build relocates every direct reference to SLF4J to
 * its own private copy. Thread-safe.
 */
final class ApplicationSlf4j implements ILoggerFactory {

    /** Assembled at run time, because the build would also relocate a string constant. */
    private static final String PACKAGE = String.join(".", "org", "slf4j");

    private final Method getLogger;
    private final Map<Level, Method> isEnabled = new EnumMap<>(Level.class);
    private final Map<Level, Method> log = new EnumMap<>(Level.class);

    ApplicationSlf4j(ClassLoader loader) throws ReflectiveOperationException {
        getLogger = Class.forName(PACKAGE + ".LoggerFactory", false, loader).getMethod("getLogger", String.class);
        Class<?> logger = getLogger.getReturnType();
        for (Level level : Level.values()) {
            String name = level.name().toLowerCase(Locale.ROOT);
            isEnabled.put(level, logger.getMethod("is" + level.name().charAt(0) + name.substring(1) + "Enabled"));
            log.put(level, logger.getMethod(name, String.class, Throwable.class));
        }
    }

    @Override
    public Logger getLogger(String name) {
        Object target = call(getLogger, null, name);
        return new ForwardingLogger(
                name,
                level -> (Boolean) call(isEnabled.get(level), target),
                (level, message, cause) -> call(log.get(level), target, message, cause));
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The application's logging failed in " + method, e);
        }
    }
}
