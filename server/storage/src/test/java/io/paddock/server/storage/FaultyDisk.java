package io.paddock.server.storage;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;

/** Makes one operation of a disk fail for one path. */
public final class FaultyDisk {

    private FaultyDisk() {}

    /** The operation is the name of a method of {@link Disk}. */
    public static Disk failing(Disk disk, String operation, Path path, IOException failure) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals(operation) && path.equals(arguments[0])) {
                        throw failure;
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
