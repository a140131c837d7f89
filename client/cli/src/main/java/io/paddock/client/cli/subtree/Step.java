package io.paddock.client.cli.subtree;

/** A place on the way through a subtree. Immutable. */
public final class Step {

    private final Step parent;
    private final String name;
    private final boolean last;
    private final int depth;

    /** A step stores only the length of its path, because the paths of a deep tree would need quadratic memory. */
    private final int pathChars;

    private Step(Step parent, String name, boolean last) {
        this.parent = parent;
        this.name = name;
        this.last = last;
        this.depth = parent == null ? 0 : parent.depth + 1;
        this.pathChars = name.length() + (parent == null ? 0 : parent.name.equals("/") ? 1 : parent.pathChars + 1);
    }

    static Step root(String path) {
        return new Step(null, path, true);
    }

    Step child(String childName, boolean lastOfAll) {
        return new Step(this, childName, lastOfAll);
    }

    /** The whole path. */
    public String path() {
        char[] path = new char[pathChars];
        for (Step at = this; at != null; at = at.parent) {
            int start = at.pathChars - at.name.length();
            at.name.getChars(0, at.name.length(), path, start);
            if (start > 0) {
                path[start - 1] = '/';
            }
        }
        return new String(path);
    }

    /** The path of a child by its name. */
    public static String join(String path, String name) {
        return path.equals("/") ? "/" + name : path + "/" + name;
    }

    /** The last component of the path; of the root of the walk, its path. */
    public String name() {
        return name;
    }

    /** Null for the root of the walk. */
    public Step parent() {
        return parent;
    }

    /** True if no sibling comes behind it. */
    public boolean isLast() {
        return last;
    }

    /** 0 for the root of the walk. */
    public int depth() {
        return depth;
    }

    public static String parentOf(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
