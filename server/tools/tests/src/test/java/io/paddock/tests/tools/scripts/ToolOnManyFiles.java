package io.paddock.tests.tools.scripts;

import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs one of the tools for files on many of them, in a process of its own that has either Apache's classes or ours: a start
 * of Java for each would take minutes. Arguments: the class, and a file that has in each line where the output goes and the
 * arguments of the tool, with tabs between. The tool must not end the process.
 */
final class ToolOnManyFiles {

    private ToolOnManyFiles() {}

    public static void main(String[] arguments) throws Exception {
        Method tool = Class.forName(arguments[0]).getMethod("main", String[].class);
        for (String line : Files.readAllLines(Path.of(arguments[1]))) {
            List<String> words = List.of(line.split("\t", -1));
            try (PrintStream out =
                    new PrintStream(new FileOutputStream(words.get(0)), true, Charset.defaultCharset())) {
                System.setOut(out);
                tool.invoke(null, (Object) words.subList(1, words.size()).toArray(String[]::new));
            }
        }
    }
}
