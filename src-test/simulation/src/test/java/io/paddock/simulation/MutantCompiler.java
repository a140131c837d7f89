package io.paddock.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles the changed files of mutations in memory. It opens the class path once for all of them. Owned by one thread. */
final class MutantCompiler {
    private static final List<String> OPTIONS =
            List.of("-proc:none", "-nowarn", "-implicit:none", "-cp", System.getProperty("java.class.path"));

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final JavaFileManager files = compiler.getStandardFileManager(null, null, null);

    /** Returns the class files by the names of their classes. */
    Map<String, byte[]> compile(Mutation mutation, Path root) throws IOException {
        List<JavaFileObject> sources = new ArrayList<>();
        mutation.sources(root).forEach((file, text) -> sources.add(source(file, text)));
        Map<String, ByteArrayOutputStream> outputs = new HashMap<>();
        if (!compiler.getTask(null, writingTo(outputs), null, OPTIONS, null, sources)
                .call()) {
            throw new IllegalStateException(mutation + " does not compile");
        }
        Map<String, byte[]> classes = new HashMap<>();
        outputs.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    private static JavaFileObject source(String file, String text) {
        return new SimpleJavaFileObject(URI.create("string:///" + file), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignored) {
                return text;
            }
        };
    }

    private JavaFileManager writingTo(Map<String, ByteArrayOutputStream> outputs) {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
                return new SimpleJavaFileObject(URI.create("mem:///" + name), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                        outputs.put(name, bytes);
                        return bytes;
                    }
                };
            }
        };
    }
}
