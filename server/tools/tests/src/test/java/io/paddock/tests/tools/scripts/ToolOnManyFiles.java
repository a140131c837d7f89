package io.paddock.tests.tools.scripts;

import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a log or snapshot tool on many files in one process, with either ZooKeeper's or Paddock's classes. One JVM per
 * file would take minutes.
 *
 * <p>The arguments are the tool's class and a list file. Each line of the list has an output file and the tool's
 * arguments, separated by tabs. The tool must not exit the process.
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
