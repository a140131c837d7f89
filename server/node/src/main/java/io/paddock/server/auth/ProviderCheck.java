package io.paddock.server.auth;

import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.config.AccessConfig;
import io.paddock.server.config.keys.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * The result of checking one {@code authProvider.<name>} key as a server would at startup. The check loads classes without initializing
 * them, so it runs none of their code and has no side effect.
 *
 * @param name the part of the key after {@code authProvider.}
 * @param problem what is wrong and what to do, or null if the server can use the provider
 */
public record ProviderCheck(String name, String className, Verdict verdict, String problem) {

    public enum Verdict {
        /** One of ZooKeeper's class names, which enables a built-in scheme. */
        BUILT_IN,
        /** An {@link AuthProvider} that {@link ServiceLoader} finds. */
        CUSTOM,
        /** No provider has this class name. As in ZooKeeper, the server warns and starts without the scheme. */
        MISSING,
        /** The class is written for ZooKeeper's interface. */
        ZOOKEEPER_INTERFACE,
        /** The class cannot be linked, or is not registered as a service. */
        UNUSABLE;

        public boolean refusesStart() {
            return this == ZOOKEEPER_INTERFACE || this == UNUSABLE;
        }
    }

    private static final String PORTING = "docs/security/authentication.md#port-a-zookeeper-provider";
    private static final String SERVICE_FILE = "META-INF/services/" + AuthProvider.class.getName();
    private static final Pattern ZOOKEEPER_AUTH = Pattern.compile("org[./]apache[./]zookeeper[./]server[./]auth[./]");

    /**
     * Checks all keys, except those that are options of a custom provider.
     *
     * @param providers the values of the keys, by the part after {@code authProvider.}
     * @param loader a class loader with the server's class path
     */
    public static List<ProviderCheck> of(SortedMap<String, String> providers, ClassLoader loader) {
        List<ProviderCheck> checks = new ArrayList<>();
        for (Map.Entry<String, String> key : providers.entrySet()) { // A provider sorts before its options.
            if (checks.stream().noneMatch(provider -> provider.hasOption(key.getKey()))) {
                checks.add(check(key.getKey(), key.getValue(), loader));
            }
        }
        return List.copyOf(checks);
    }

    /** The key and its value, as in {@code zoo.cfg}. */
    String setting() {
        return Keys.AUTH_PROVIDER + name + "=" + className;
    }

    /**
     * Returns the text that identifies the provider in a message, usually its class name. A key with a dot may be an option of a provider
     * that is commented out. The value of such a key may be a secret, so it is not shown.
     */
    public String subject() {
        return verdict == Verdict.MISSING && name.contains(".")
                ? "the value of " + Keys.AUTH_PROVIDER + name + " (an option without its provider, or a class name)"
                : className;
    }

    /**
     * Whether the other key is an option of this provider. This also applies to a missing provider, because an option may hold a secret and
     * must not be reported as a class name.
     */
    private boolean hasOption(String otherName) {
        return verdict != Verdict.BUILT_IN && otherName.startsWith(name + ".");
    }

    private static ProviderCheck check(String name, String className, ClassLoader loader) {
        if (AccessConfig.BUILT_IN_PROVIDERS.contains(className)) {
            return new ProviderCheck(name, className, Verdict.BUILT_IN, null);
        }
        Verdict verdict = Verdict.UNUSABLE;
        String problem = null;
        try {
            Class<?> type = Class.forName(className, false, loader);
            if (!AuthProvider.class.isAssignableFrom(type)) {
                verdict = extendsZooKeeper(type) ? Verdict.ZOOKEEPER_INTERFACE : Verdict.MISSING;
                problem = "the class does not implement " + AuthProvider.class.getName();
            } else if (service(className, loader).isPresent()) {
                verdict = Verdict.CUSTOM;
            } else {
                problem = "the class is not registered as a service. Add its name to the file " + SERVICE_FILE
                        + " in its jar";
            }
        } catch (ClassNotFoundException e) {
            verdict = Verdict.MISSING;
            problem = "the class is not on the class path. Put its jar into lib. If the class was written for"
                    + " ZooKeeper, port it first: see " + PORTING;
        } catch (LinkageError e) {
            // The usual case for a ZooKeeper provider, because Paddock's distribution does not contain ZooKeeper's
            // interface.
            if (ZOOKEEPER_AUTH.matcher(String.valueOf(e.getMessage())).find()) {
                verdict = Verdict.ZOOKEEPER_INTERFACE;
            }
            problem = "Java cannot load the class: " + e + ". Compile it for this Java version, and put the jars that"
                    + " it needs into lib";
        } catch (ServiceConfigurationError e) {
            problem = "a file " + SERVICE_FILE + " is invalid: " + e.getMessage() + ". Each line must name a public"
                    + " class with a public constructor without parameters, in UTF-8 without a byte order mark";
        }
        if (verdict == Verdict.ZOOKEEPER_INTERFACE) {
            problem = "the class is written for ZooKeeper's AuthenticationProvider interface, which Paddock does not"
                    + " have. Port it to " + AuthProvider.class.getName() + ": see " + PORTING;
        }
        return new ProviderCheck(name, className, verdict, problem);
    }

    static Optional<ServiceLoader.Provider<AuthProvider>> service(String className, ClassLoader loader) {
        return ServiceLoader.load(AuthProvider.class, loader).stream()
                .filter(service -> service.type().getName().equals(className))
                .findFirst();
    }

    /**
     * True if the class extends or implements one of ZooKeeper's authentication types. Such a class can be loaded if an application embeds
     * the server and also has ZooKeeper's jar.
     */
    private static boolean extendsZooKeeper(Class<?> type) {
        return type != null
                && (ZOOKEEPER_AUTH.matcher(type.getName()).lookingAt()
                        || extendsZooKeeper(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(ProviderCheck::extendsZooKeeper));
    }
}
