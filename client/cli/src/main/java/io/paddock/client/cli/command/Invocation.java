package io.paddock.client.cli.command;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.cli.connection.Connection;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.OutputTarget;
import io.paddock.client.cli.output.Progress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.commons.cli.CommandLine;

/**
 * One call of a command: its words, its options, and what it works with.
 *
 * <p>Owned by the thread that executes lines.
 */
public final class Invocation {

    /** Of a server that is not told otherwise. */
    private static final int REQUEST_BYTES_MAX = 0xfffff;

    /** About so many bytes a request has besides its data. */
    private static final int HEAD_BYTES = 100;

    private final CommandSpec spec;
    private final CommandLine parsed;

    /** The arguments after the command name, without options and their values. */
    private final List<String> words;

    private final Connection connection;
    private final Output output;
    private final Screen screen;
    private final boolean interactive;
    private int sentBytes;

    Invocation(
            CommandSpec spec,
            CommandLine parsed,
            Connection connection,
            Output output,
            Screen screen,
            boolean interactive) {
        this.spec = spec;
        this.parsed = parsed;
        this.words = parsed.getArgList().subList(1, parsed.getArgList().size());
        this.connection = connection;
        this.output = output;
        this.screen = screen;
        this.interactive = interactive;
    }

    /** See {@link Invoker#isInteractive}. */
    public boolean isInteractive() {
        return interactive;
    }

    public CommandSpec spec() {
        return spec;
    }

    public int count() {
        return words.size();
    }

    /** A word, counted from 0; null if there are fewer. */
    public String word(int index) {
        return index < words.size() ? words.get(index) : null;
    }

    /** The first word as a path that can be valid. */
    public String path() throws CommandFailure {
        return PathCheck.valid(pathWord(0));
    }

    /** A word that names a znode. At the prompt, it may end with the slash that completion adds. */
    public String pathWord(int index) {
        String word = word(index);
        return interactive ? word.replaceFirst("(?<=[^/])/\\z", "") : word;
    }

    /** Applies the prompt's rule in a script too: no extra argument and no repeated option. */
    public void rejectUnusedWords() throws UsageFailure {
        Invoker.rejectUnusedWords(spec, parsed);
    }

    public boolean has(String option) {
        return parsed.hasOption(option);
    }

    /** The value of an option; null if it is not there. */
    public String value(String option) {
        return parsed.getOptionValue(option);
    }

    /** The value of an option as a number, or what stands for its absence. */
    public int number(String option, int absent) throws CommandFailure {
        String text = value(option);
        if (text == null) {
            return absent;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new CommandFailure(e.getMessage(), "-" + option + " takes a number, such as -" + option + " 3.");
        }
    }

    public Connection connection() {
        return connection;
    }

    public Client client() {
        return connection.client();
    }

    /** The same client for who waits. */
    public BlockingClient blocking() {
        return connection.client().blocking();
    }

    public Output output() {
        return output;
    }

    /** Begins the progress line for a command that visits each znode of a subtree. The line ends with the command. */
    public Progress progress(String root) {
        return progress(() -> client().getAllChildrenNumber(root).thenApply(descendants -> descendants + 1L));
    }

    /** Like {@link #progress(String)}, with another way to {@linkplain Progress#beginZnodes count the znodes}. */
    public Progress progress(Supplier<CompletableFuture<Long>> counter) {
        output.progress().beginZnodes(spec.name(), counter);
        return output.progress();
    }

    /**
     * For a command that prints results while it runs. Returns a line that is never shown if the results go to a pipe, because the
     * reader, such as {@code grep} or {@code less}, may print to the same terminal.
     */
    public Progress unlessPiped(Progress progress) {
        if (output.sink().isErrorTerminal() && !output.isTerminal() && !OutputTarget.standardOutputIsStored()) {
            progress.end();
        }
        return progress;
    }

    /** Returns an output that pages text at the interactive prompt. A script may have a terminal too, but nobody presses a key there. */
    public Output pagedOutput() {
        boolean pages = interactive && !output.isJson();
        return pages ? output.to(new Pager(output.sink(), screen)) : output;
    }

    /**
     * What this call sends has so many bytes. If it is more than servers take by default, and the connection breaks, that is what
     * the user is told: a server says nothing, it hangs up.
     */
    public void noteSent(byte[] data) {
        sentBytes = data == null ? 0 : data.length;
    }

    /** What may have broken the connection; null if nothing comes to mind. */
    String suspicion() {
        return sentBytes < REQUEST_BYTES_MAX - HEAD_BYTES
                ? null
                : "Servers close the connection on requests of more than " + REQUEST_BYTES_MAX
                        + " bytes, unless their jute.maxbuffer is higher; the data has " + sentBytes + " bytes.";
    }

    public Screen screen() {
        return screen;
    }
}
