package io.paddock.testing;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/**
 * A field of a test class whose type is {@link TestServer} or {@link TestEnsemble}.
 *
 * @param instance null for a static field
 */
record ServerField(Field field, Object instance) {

    static boolean isServer(Class<?> type) {
        return type == TestServer.class || type == TestEnsemble.class;
    }

    static void close(AutoCloseable server) {
        if (server instanceof TestServer one) {
            one.close();
        } else if (server instanceof TestEnsemble several) {
            several.close();
        }
    }

    /** Returns the static fields, inherited ones included. */
    static List<ServerField> ofClass(Class<?> type) {
        return find(type, null);
    }

    /** Returns the instance fields, inherited ones included. */
    static List<ServerField> ofInstance(Object instance) {
        return find(instance.getClass(), instance);
    }

    private static List<ServerField> find(Class<?> type, Object instance) {
        List<ServerField> found = new ArrayList<>();
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            for (Field field : declaring.getDeclaredFields()) {
                if (isServer(field.getType()) && Modifier.isStatic(field.getModifiers()) == (instance == null)) {
                    field.setAccessible(true);
                    found.add(new ServerField(field, instance));
                }
            }
        }
        return found;
    }

    Class<?> type() {
        return field.getType();
    }

    /** Whether the field is null and can be assigned. */
    boolean isEmpty() {
        return value() == null && !Modifier.isFinal(field.getModifiers());
    }

    AutoCloseable value() {
        try {
            return (AutoCloseable) field.get(instance);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot read " + field, e);
        }
    }

    void set(AutoCloseable server) {
        try {
            field.set(instance, server);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot assign " + field, e);
        }
    }
}
