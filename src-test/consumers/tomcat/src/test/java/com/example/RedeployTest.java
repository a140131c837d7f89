package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@PaddockTest
class RedeployTest {

    @Test
    void anUndeployedApplicationLeavesNoThreadAndNoClassLoader(TestServer server, @TempDir Path base) throws Exception {
        Path application = pack(base.resolve("ledger"));
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(base.toString());
        tomcat.getHost().setStartStopThreads(1); // This thread runs the listener, and outlives the application.
        tomcat.start();
        try {
            List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                loaders.add(deployAndUndeploy(tomcat, application, server));
            }
            // Objects with finalizers need several collections.
            for (int i = 0; i < 200 && !loaders.isEmpty(); i++) {
                System.gc();
                loaders.removeIf(loader -> loader.refersTo(null));
            }
            assertEquals(0, loaders.size(), "retained class loaders");
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private static WeakReference<ClassLoader> deployAndUndeploy(Tomcat tomcat, Path application, TestServer server) {
        StandardContext context = new StandardContext();
        context.setPath("/ledger");
        context.setDocBase(application.toString());
        context.addLifecycleListener(new Tomcat.FixContextListener());
        context.addParameter("servers", server.connectString());
        context.addApplicationListener("com.example.LedgerListener");
        tomcat.getHost().addChild(context);
        ClassLoader loader = context.getLoader().getClassLoader();
        assertEquals(true, context.getServletContext().getAttribute("held"));
        assertEquals(loader, context.getServletContext().getAttribute("loader"));

        tomcat.getHost().removeChild(context);
        List<Thread> remaining = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getContextClassLoader() == loader
                        || thread.getClass().getClassLoader() == loader)
                .toList();
        assertEquals(List.of(), remaining);
        return new WeakReference<>(loader);
    }

    private static Path pack(Path application) throws IOException {
        Path lib = Files.createDirectories(application.resolve("WEB-INF/lib"));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path jar = Path.of(entry);
            if (jar.getFileName().toString().matches("(paddock-client|paddock-common|netty|slf4j)-.*")) {
                Files.copy(jar, lib.resolve(jar.getFileName()));
            }
        }
        Path classes = Files.createDirectories(application.resolve("WEB-INF/classes/com/example"));
        Files.copy(Path.of("target/classes/com/example/LedgerListener.class"), classes.resolve("LedgerListener.class"));
        return application;
    }
}
