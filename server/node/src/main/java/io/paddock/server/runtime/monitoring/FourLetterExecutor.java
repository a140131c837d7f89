package io.paddock.server.runtime.monitoring;

import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.Word;
import io.paddock.server.clientport.WordPort;
import io.paddock.server.policy.Action;
import io.paddock.server.runtime.settings.ServerPolicy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs four-letter commands on background threads, because a command may have to wait for the threads that own the data. There are three
 * threads: one for long reports, one for connection lists, and one for all other commands. So a health check does not wait behind a listing
 * of all watches. A command that needs no data from another thread runs on the calling thread.
 */
final class FourLetterExecutor implements WordPort {

    private static final Logger LOG = LoggerFactory.getLogger(FourLetterExecutor.class);

    /** The queue limit of each thread. Above it, the connection is closed without a response. */
    private static final int QUEUED_COMMANDS_MAX = 1_000;

    private final FourLetterWords commands;
    private final ServerPolicy policy;
    private final AdminService adminService;
    private final ExecutorService otherCommands = thread("paddock-admin");
    private final ExecutorService connections = thread("paddock-admin-connections");
    private final ExecutorService reports = thread("paddock-admin-reports");

    FourLetterExecutor(ServerPolicy policy, FourLetterWords commands, AdminService adminService) {
        this.policy = policy;
        this.commands = commands;
        this.adminService = adminService;
    }

    @Override
    public AdminService adminService() {
        return adminService;
    }

    /** Returns an executor whose thread starts with its first task. */
    private static ExecutorService thread(String name) {
        return new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUED_COMMANDS_MAX), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    @Override
    public int argumentBytes(int code) {
        Word command = Word.of(code);
        // A command outside the whitelist is refused at once, without waiting for its argument.
        return command == null || commands.isAnsweredAtOnce(command) ? 0 : command.argumentBytes();
    }

    @Override
    public CompletionStage<Iterator<String>> answer(int code, byte[] argumentBytes) {
        if (code == Word.TELNET_INTERRUPT) {
            return emptyResponse();
        }
        Word command = Word.of(code);
        if (command == null) {
            return null;
        }
        long argument = argumentBytes.length == Long.BYTES
                ? ByteBuffer.wrap(argumentBytes).getLong()
                : commands.traceMask().get();
        try {
            return CompletableFuture.supplyAsync(() -> commands.inPieces(command, argument), executorOf(command))
                    .whenComplete((text, failure) -> report(command, failure));
        } catch (RejectedExecutionException full) {
            return emptyResponse();
        }
    }

    /** Applies the access policy. The only identity of a four-letter command is the client's address. */
    @Override
    public CompletionStage<Iterator<String>> answer(int code, byte[] argumentBytes, InetSocketAddress client) {
        Word command = Word.of(code);
        if (command == Word.MNTR && policy.hidesNamesFrom(client)) {
            return answer(code, argumentBytes)
                    .thenApply(whole -> List.of(whole.next().replaceAll("(?md)^.*_per_namespace.*\n", ""))
                            .iterator());
        }
        boolean listsPaths = (command == Word.DUMP || command == Word.WCHC || command == Word.WCHP)
                && !commands.isAnsweredAtOnce(command);
        if (listsPaths && !policy.allows(Action.LIST_PATHS, ServerPolicy.identitiesOf(client), false)) {
            String refusal =
                    command.text() + " is not executed because the access policy does not let this address read /.\n";
            return CompletableFuture.completedFuture(List.of(refusal).iterator());
        }
        return answer(code, argumentBytes);
    }

    private Executor executorOf(Word command) {
        if (commands.isAnsweredAtOnce(command)) {
            return Runnable::run;
        }
        if (command == Word.CONS || command == Word.STAT) {
            return connections;
        }
        return command.isReport() ? reports : otherCommands;
    }

    private static CompletionStage<Iterator<String>> emptyResponse() {
        return CompletableFuture.completedFuture(List.of("").iterator());
    }

    private static void report(Word command, Throwable failure) {
        if (failure != null) {
            LOG.warn("Four-letter command {} failed: {}", command.text(), failure.toString());
        }
    }

    void stop() {
        otherCommands.shutdown();
        connections.shutdown();
        reports.shutdown();
    }
}
