package io.paddock.simulation;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/** A Java agent that this JVM loads into itself, so that it can redefine classes without a command-line option. */
public final class SelfAgent {
    /** Written by the JVM while it loads the agent. */
    private static volatile Instrumentation instrumentation;

    private static boolean tried;

    private SelfAgent() {}

    /** Called by the JVM. */
    public static void agentmain(String options, Instrumentation given) {
        instrumentation = given;
    }

    /** Returns null if this JVM does not load agents while it runs. */
    static synchronized Instrumentation load() throws IOException {
        if (!tried) {
            tried = true;
            Manifest manifest = new Manifest();
            manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
            manifest.getMainAttributes().putValue("Agent-Class", SelfAgent.class.getName());
            manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
            Path jar = Files.createTempFile("paddock-agent", ".jar");
            jar.toFile().deleteOnExit();
            new JarOutputStream(Files.newOutputStream(jar), manifest).close();
            try {
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                "jvmtiAgentLoad",
                                new Object[] {new String[] {jar.toString()}},
                                new String[] {String[].class.getName()});
            } catch (JMException | JMRuntimeException e) {
                System.out.println("Cannot load a Java agent, so each mutation loads all classes again: " + e);
            }
        }
        return instrumentation;
    }
}
