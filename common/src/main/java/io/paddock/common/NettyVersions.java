package io.paddock.common;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The versions of the Netty modules that Paddock uses, as an application's build has chosen them. Netty's own {@code Version} class reports only one
 * version for each module, although the native jars of two platforms can differ. Immutable.
 */
public final class NettyVersions {

    private static final Pattern KEY = Pattern.compile("(netty-(common|buffer|resolver|handler|codec(-base|-http)?"
            + "|transport(-classes-epoll|-native-epoll|-native-unix-common)?))\\.version");

    private final Map<String, Set<String>> modulesByVersion = new TreeMap<>();

    /** Reads the versions that are visible to this class loader. */
    public NettyVersions(ClassLoader loader) {
        String name = "META-INF/io.netty.versions.properties";
        try {
            for (URL file : Collections.list(
                    loader == null ? ClassLoader.getSystemResources(name) : loader.getResources(name))) {
                read(file);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            modulesByVersion.clear(); // Netty works without these files.
        }
    }

    private void read(URL file) throws IOException {
        URLConnection connection = file.openConnection();
        connection.setUseCaches(false); // The cache would keep the jars of an undeployed application open.
        Properties properties = new Properties();
        try (InputStream in = connection.getInputStream()) {
            properties.load(in);
        }
        for (String key : properties.stringPropertyNames()) {
            Matcher module = KEY.matcher(key);
            if (module.matches()) {
                modulesByVersion
                        .computeIfAbsent(properties.getProperty(key), version -> new TreeSet<>())
                        .add(module.group(1));
            }
        }
    }

    /** Whether a module belongs to this series, such as "4.1". */
    public boolean has(String series) {
        return modulesByVersion.keySet().stream().anyMatch(version -> version.startsWith(series + "."));
    }

    /** Returns the error message for a class or method that is missing from the application's Netty. */
    public String explain(Throwable failure, String remedy) {
        String found = modulesByVersion.entrySet().stream()
                .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                .collect(Collectors.joining(" and "));
        return "Paddock cannot use the application's Netty: found " + (found.isEmpty() ? "no version" : found) + ". "
                + remedy + ". Cause: " + failure;
    }
}
