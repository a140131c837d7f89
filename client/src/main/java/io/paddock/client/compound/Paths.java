package io.paddock.client.compound;

/** Joins and splits valid paths. */
public final class Paths {

    private Paths() {}

    public static String join(String parent, String name) {
        return parent.equals("/") ? "/" + name : parent + "/" + name;
    }

    /** Returns the parent path. The parent of the root is the root. */
    public static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
