package io.paddock.client.cli.terminal;

import io.paddock.client.cli.command.Screen;
import java.io.IOException;
import java.io.InterruptedIOException;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;

/** The keyboard and the screen of an open terminal. Used by the thread that executes lines. */
final class TerminalScreen implements Screen {

    private static final int ROWS = 24;
    private static final int COLUMNS = 80;

    private final Terminal terminal;

    /** How the terminal was before its keys were taken; null while they are not. */
    private Attributes before;

    TerminalScreen(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public boolean isThere() {
        return true;
    }

    @Override
    public void takeKeys() {
        if (before == null) {
            before = terminal.enterRawMode();
            // Ctrl-C must remain a signal, so that it also cancels a command that is not reading keys.
            Attributes raw = terminal.getAttributes();
            raw.setLocalFlag(Attributes.LocalFlag.ISIG, true);
            terminal.setAttributes(raw);
        }
    }

    @Override
    public void releaseKeys() {
        if (before != null) {
            Attributes restored = before;
            before = null;
            terminal.setAttributes(restored);
        }
    }

    @Override
    public int read(long waitMs) throws InterruptedException {
        takeKeys();
        try {
            int key = terminal.reader().read(waitMs);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return key == NonBlockingReader.READ_EXPIRED ? NO_KEY : key < 0 ? GONE : key;
        } catch (InterruptedIOException e) {
            Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            return GONE;
        }
    }

    @Override
    public int rows() {
        if (terminal.getType().startsWith("dumb")) {
            return Integer.MAX_VALUE; // It has its own ways to scroll.
        }
        return terminal.getRows() > 0 ? terminal.getRows() : ROWS;
    }

    @Override
    public int columns() {
        return terminal.getColumns() > 0 ? terminal.getColumns() : COLUMNS;
    }
}
