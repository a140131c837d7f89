package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.BenchedServer;
import io.paddock.benchmarks.stacks.Row.Job;
import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.client.NewNode;
import io.paddock.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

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
                new Row("shell-reconfig", 1_000, "znodes", f -> reconfig(f, PADDOCK), f -> reconfig(f, ZOOKEEPER)),
                new Row("shell-watch", 100, "changes", ShellRows::watch, null),
                paddockOnly("ls-l", "ls -l {path}"),
                paddockOnly("tree", "tree {path}"),
                paddockOnly("du", "du {path}"),
                paddockOnly("find", "find {path} --name child1*"),
                paddockOnly("status", "status"),
                paddockOnly("diff", "diff {path} {path}"),
                paddockOnly(
                        "cp-mv",
                        "cp {path} {path}-copy;mv --persistent {path}-copy {path}-moved;deleteall {path}-moved"),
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

    /** Adds an observer that does not run, and removes it. */
    private static Load reconfig(Fixture f, String shell) throws Exception {
        String observer = "9=127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one() + ":observer";
        String line = "reconfig -add " + observer + ";reconfig -remove 9";
        return Load.repeat(command(f, ToolRows.ensemble(f).leader(), shell, line)::run);
    }

    /** Another client changes the znode until the shell has seen enough changes. */
    private static Load watch(Fixture f) {
        Command shell = command(f, PADDOCK, "watch -n " + f.size + " {path}");
        return Load.repeat(() -> {
            AtomicBoolean watching = new AtomicBoolean(true);
            Fixture.inParallel(List.of(
                    () -> {
                        shell.run();
                        watching.set(false);
                    },
                    () -> {
                        while (watching.get()) {
                            f.blocking().setData(f.path, new byte[0], -1);
                        }
                    }));
        });
    }

    private static Command command(Fixture f, String shell, String line) {
        return command(f, f.stack.server, shell, line);
    }

    private static Command command(Fixture f, BenchedServer server, String shell, String line) {
        Map<String, ?> placeholders = Map.of("path", f.path, "server", server.address(), "file", file(f));
        String start = shell + " -server {server}";
        return line.contains(";")
                ? Command.of(server, start, placeholders)
                        .withInput(Command.fill(line.replace(';', '\n'), placeholders) + "\nquit\n")
                : Command.of(server, start + " " + line, placeholders);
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
