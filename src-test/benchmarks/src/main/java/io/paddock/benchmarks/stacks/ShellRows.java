package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.stacks.Row.Job;
import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.client.NewNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The shell's commands. A step starts a shell, and runs one command on a znode with many children. Commands that need each other are
 * separated by semicolons, and go to one shell's standard input.
 */
final class ShellRows {

    private static final String PADDOCK = "zkCli.sh";
    private static final String ZOOKEEPER = "org.apache.zookeeper.ZooKeeperMain";
    private static final int CHILDREN = 500;

    private interface Setup {
        void run(Fixture fixture) throws Exception;
    }

    private ShellRows() {}

    static List<Row> all() {
        return List.of(
                both("ls", "ls {path}"),
                both("ls-R", "ls -R {path}"),
                row("ls-R-deep", 150, "levels", "ls -R {path}", ZOOKEEPER, ShellRows::addChain, null),
                both("get", "get -s {path}"),
                both("stat", "stat {path}"),
                both("set", "set {path} text"),
                both("create-delete", "create {path}/new text;delete {path}/new"),
                row("deleteall", CHILDREN, "children", "deleteall {path}", ZOOKEEPER, f -> {}, Fixture::addChildren),
                both("getAcl", "getAcl {path}"),
                both("setAcl-R", "setAcl -R {path} world:anyone:cdrwa"),
                both("getAllChildrenNumber", "getAllChildrenNumber {path}"),
                both("getEphemerals", "getEphemerals {path}"),
                both("sync", "sync {path}"),
                both("config", "config"),
                both("quota", "setquota -n 1000000 {path};listquota {path};delquota {path}"),
                both("watches", "printwatches on;addWatch {path};removewatches {path} -a"),
                both(
                        "session",
                        "addauth digest user:password;whoami;version;history;redo 1;close;connect {server};stat {path}"),
                paddockOnly("ls-l", "ls -l {path}"),
                paddockOnly("tree", "tree {path}"),
                paddockOnly("du", "du {path}"),
                paddockOnly("find", "find {path} --name child1*"),
                paddockOnly("status", "status"),
                row(
                        "export",
                        CHILDREN,
                        "children",
                        "export {path} {file}",
                        null,
                        Fixture::addChildren,
                        f -> Files.deleteIfExists(file(f))),
                row(
                        "import",
                        CHILDREN,
                        "children",
                        "import {file} {path}",
                        null,
                        f -> {
                            f.addChildren();
                            command(f, PADDOCK, "export {path} {file}").run();
                        },
                        f -> f.blocking().deleteRecursive(f.path)));
    }

    private static Row both(String name, String line) {
        return row(name, CHILDREN, "children", line, ZOOKEEPER, Fixture::addChildren, null);
    }

    private static Row paddockOnly(String name, String line) {
        return row(name, CHILDREN, "children", line, null, Fixture::addChildren, null);
    }

    private static Row row(String name, int size, String unit, String line, String rival, Setup setUp, Setup reset) {
        return new Row(
                "shell-" + name,
                size,
                unit,
                job(PADDOCK, line, setUp, reset),
                rival == null ? null : job(rival, line, setUp, reset));
    }

    private static Job job(String shell, String line, Setup setUp, Setup reset) {
        return f -> {
            setUp.run(f);
            return new Load(List.of(command(f, shell, line)::run), reset == null ? null : () -> reset.run(f));
        };
    }

    private static Command command(Fixture f, String shell, String line) {
        Map<String, ?> placeholders = Map.of("path", f.path, "server", f.stack.server.address(), "file", file(f));
        String start = shell + " -server {server}";
        return line.contains(";")
                ? Command.of(f.stack.server, start, placeholders)
                        .withInput(Command.fill(line.replace(';', '\n'), placeholders) + "\nquit\n")
                : Command.of(f.stack.server, start + " " + line, placeholders);
    }

    private static Path file(Fixture f) {
        return f.stack.server.directory().resolve(f.path.substring(1) + ".jsonl");
    }

    private static void addChain(Fixture f) throws InterruptedException {
        for (int depth = 1; depth <= f.size; depth++) {
            f.blocking().create(NewNode.persistent(f.path + "/n".repeat(depth)));
        }
    }
}
