package io.paddock.server.storage;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Lets several threads use a {@link SimDisk}, one call at a time. */
final class SharedDisk {
    private SharedDisk() {}

    static Disk of(SimDisk disk) {
        return guarded(Disk.class, disk, disk);
    }

    private static <T> T guarded(Class<T> type, T target, Object lock) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    synchronized (lock) {
                        try {
                            Object result = method.invoke(target, arguments);
                            return result instanceof DiskFile file ? guarded(DiskFile.class, file, lock) : result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }
                }));
    }
}
