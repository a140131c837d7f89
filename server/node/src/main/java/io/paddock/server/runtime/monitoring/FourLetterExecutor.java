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
 * Runs four-letter commands on a separate thread, which may wait for the threads that own the data. Reports and
 * connection lists each have another thread, and a command that needs no other thread runs on the caller's. So a health
 * check does not wait for the list of all watches.
 */
final class FourLetterExecutor implements WordPort {

    private static final Logger LOG = LoggerFactory.getLogger(FourLetterExecutor.class);

    /** The queue limit of each thread. Above it, the connection is closed without a response. */
    private static final int QUEUED_COMMANDS_MAX = 1_000;

    private final FourLetterWords words;
    private final ServerPolicy policy;
    private final AdminService adminService;
    private final ExecutorService otherCommands = thread("paddock-admin");
    private final ExecutorService connections = thread("paddock-admin-connections");
    private final ExecutorService reports = thread("paddock-admin-reports");

    FourLetterExecutor(ServerPolicy policy, FourLetterWords words, AdminService adminService) {
        this.policy = policy;
        this.words = words;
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
        Word word = Word.of(code);
        // A command outside the whitelist is refused without its argument.
        return word == null || words.isAnsweredAtOnce(word) ? 0 : word.argumentBytes();
    }

    @Override
    public CompletionStage<Iterator<String>> answer(int code, byte[] argumentBytes) {
        if (code == Word.TELNET_INTERRUPT) {
            return emptyResponse();
        }
        Word word = Word.of(code);
        if (word == null) {
            return null;
        }
        long argument = argumentBytes.length == Long.BYTES
                ? ByteBuffer.wrap(argumentBytes).getLong()
                : words.traceMask().get();
        try {
            return CompletableFuture.supplyAsync(() -> words.inPieces(word, argument), executorOf(word))
                    .whenComplete((text, failure) -> report(word, failure));
        } catch (RejectedExecutionException full) {
            return emptyResponse();
        }
    }

    /** Applies the access policy. The only identity of a four-letter command is the client's address. */
    @Override
    public CompletionStage<Iterator<String>> answer(int code, byte[] argumentBytes, InetSocketAddress client) {
        Word word = Word.of(code);
        if (word == Word.MNTR && policy.hidesNamesFrom(client)) {
            return answer(code, argumentBytes)
                    .thenApply(whole -> List.of(whole.next().replaceAll("(?md)^.*_per_namespace.*\n", ""))
                            .iterator());
        }
        boolean listsPaths =
                (word == Word.DUMP || word == Word.WCHC || word == Word.WCHP) && !words.isAnsweredAtOnce(word);
        if (listsPaths && !policy.allows(Action.LIST_PATHS, ServerPolicy.identitiesOf(client), false)) {
            String refusal =
                    word.text() + " is not executed because the access policy does not let this address read /.\n";
            return CompletableFuture.completedFuture(List.of(refusal).iterator());
        }
        return answer(code, argumentBytes);
    }

    private Executor executorOf(Word word) {
        if (words.isAnsweredAtOnce(word)) {
            return Runnable::run;
        }
        if (word == Word.CONS || word == Word.STAT) {
            return connections;
        }
        return word.isReport() ? reports : otherCommands;
    }

    private static CompletionStage<Iterator<String>> emptyResponse() {
        return CompletableFuture.completedFuture(List.of("").iterator());
    }

    private static void report(Word word, Throwable failure) {
        if (failure != null) {
            LOG.warn("Four-letter command {} failed: {}", word.text(), failure.toString());
        }
    }

    void stop() {
        otherCommands.shutdown();
        connections.shutdown();
        reports.shutdown();
    }
}
