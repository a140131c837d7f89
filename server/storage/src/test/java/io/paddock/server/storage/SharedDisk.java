package io.paddock.server.storage;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Lets several threads use a {@link SimDisk}, one call at a time. */
public final class SharedDisk {
    private SharedDisk() {}

    public static Disk of(SimDisk disk) {
        return of(disk, () -> {});
    }

    public static Disk of(SimDisk disk, Runnable beforeForce) {
        return guarded(Disk.class, disk, disk, beforeForce);
    }

    private static <T> T guarded(Class<T> type, T target, Object lock, Runnable beforeForce) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("force")) {
                        beforeForce.run();
                    }
                    synchronized (lock) {
                        try {
                            Object result = method.invoke(target, arguments);
                            return result instanceof DiskFile file
                                    ? guarded(DiskFile.class, file, lock, beforeForce)
                                    : result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }
                }));
    }
}
