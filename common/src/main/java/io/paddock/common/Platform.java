package io.paddock.common;

import java.io.File;

/** The operating system of this process. Not public API. */
public final class Platform {
    public static final boolean WINDOWS = File.separatorChar == '\\';
    public static final boolean LINUX = "Linux".equals(System.getProperty("os.name"));

    private Platform() {}
}
