package io.paddock.client.cli.output;

/**
 * What commands print to. Results go to standard output; errors and what scripts learned to look for there go to standard
 * error (specification, cli 2). What ends on a terminal is made harmless to it.
 *
 * <p>Usable by any thread. The format of a single command is that of {@link #as}.
 */
public final class Output {

    private final Sink sink;
    private final Format format;
    private final Style style;
    private final boolean quiet;
    private final Progress progress;

    /**
     * @param style for results; what standard error shows has none unless results have one too
     * @param quiet true if results only are wanted: no banner, no events
     */
    public Output(Sink sink, Format format, Style style, boolean quiet) {
        this(sink, format, style, quiet, new Progress(sink.isErrorTerminal() && !Style.isDumb() ? sink::err : null));
    }

    /** Creates an output that shares the progress line of a tool. */
    public Output(Sink sink, Format format, Style style, boolean quiet, Progress progress) {
        this.progress = progress;
        this.sink = sink;
        this.format = format;
        this.style = style;
        this.quiet = quiet;
    }

    /** The same place in another format. */
    public Output as(Format other) {
        return other == format ? this : new Output(sink, other, style, quiet, progress);
    }

    /** The same in another place. */
    public Output to(Sink other) {
        return new Output(other, format, style, quiet, progress);
    }

    public Sink sink() {
        return sink;
    }

    public Style style() {
        return style;
    }

    public boolean isJson() {
        return format == Format.JSON;
    }

    public boolean isQuiet() {
        return quiet;
    }

    /** True if a person sees the results. */
    public boolean isTerminal() {
        return sink.isTerminal();
    }

    /** A result. */
    public void show(View view) {
        text(formed(view));
    }

    /** A result that came by itself: it is shown at once, and does not disturb a line that is being typed. */
    public void showNow(View view) {
        sink.event(prepare(formed(view)));
    }

    private String formed(View view) {
        return isJson() ? Json.line(view.json()) : view.text(style);
    }

    /** A line that has no other form. */
    public void line(String line) {
        text(line + "\n");
    }

    /** Text that has no other form. */
    public void text(String text) {
        sink.out(prepare(text));
    }

    /** A line for standard error. As JSON it is a warning: what ends a command has a form of its own. */
    public void error(String line) {
        err(isJson() ? Json.line(Fields.of("warning", line)) : line + "\n");
    }

    /** What a command ends with that did not succeed, in both forms. */
    public void failure(View view) {
        err(formed(view));
    }

    public boolean showsHints() {
        return sink.isErrorTerminal() && !isJson();
    }

    /** Something that a person may want to know, not a script: only on a terminal. */
    public void hint(String line) {
        if (showsHints()) {
            err(style.dim(line) + "\n");
        }
    }

    /** Something of the surroundings, such as an event of a watch; {@code quiet} drops it. */
    public void event(String text) {
        if (!quiet) {
            sink.event(prepare(text));
        }
    }

    /** Returns the progress line. This output erases the line before it prints to the terminal. */
    public Progress progress() {
        return progress;
    }

    private void err(String text) {
        progress.hide();
        sink.err(sink.isErrorTerminal() ? Printable.of(text) : text);
    }

    /** Returns the text to print as a result. On a terminal, it also erases the progress line. */
    private String prepare(String text) {
        if (!sink.isTerminal()) {
            return text;
        }
        progress.hide();
        return Printable.of(text);
    }

    public void flush() {
        sink.flush();
    }

    public boolean isBroken() {
        return sink.isBroken();
    }
}
