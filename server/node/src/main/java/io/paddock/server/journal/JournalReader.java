package io.paddock.server.journal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Searches the files of a session {@link Journal} for the events of some sessions, in one pass. The server may be writing the files
 * meanwhile. Memory use depends on the number of sessions, not on the size of the files. Owned by the calling thread.
 */
public final class JournalReader {

    /**
     * The limit on session events that the sessions of a search share. The limit per session is at least {@link #SESSION_EVENTS_MIN}.
     * Server events have a separate limit.
     */
    private static final int SESSION_EVENTS = 400;

    private static final int SESSION_EVENTS_MIN = 8;

    /** A session's first events are always kept, because they show where the client came from. After those, only the newest are kept. */
    private static final int FIRST_EVENTS = 2;

    private static final int SERVER_EVENTS_MAX = 4_000;

    private record Numbered(long number, JournalEvent event) {}

    private final Set<Long> sessions;
    private final int newestMax;
    private final List<Numbered> first = new ArrayList<>();
    private final Map<Long, Integer> counts = new HashMap<>();
    private final Map<Long, ArrayDeque<Numbered>> newest = new HashMap<>();
    private final byte[] line = new byte[EventFormat.LINE_BYTES_MAX];

    /** The length of the current line. The buffer size plus 1 marks a line that is too long. */
    private int lineLength;

    private long eventsRead;
    private long beginMs = Excerpt.NEVER;
    private long corruptLines;
    private long omittedEvents;

    private JournalReader(Set<Long> sessions) {
        this.sessions = sessions;
        this.newestMax = Math.max(SESSION_EVENTS_MIN, SESSION_EVENTS / Math.max(1, sessions.size())) - FIRST_EVENTS;
    }

    /**
     * Returns the events of these sessions. A missing, unreadable or corrupt journal gives an empty or partial result. A search for one
     * session includes the server's own events.
     */
    public static Excerpt read(Path dataDir, Set<Long> sessions) {
        JournalReader reader = new JournalReader(sessions);
        try {
            JournalFiles.list(dataDir).values().stream()
                    .filter(JournalFiles::isFile)
                    .forEach(reader::readFile);
        } catch (NoSuchFileException noJournal) {
            return Excerpt.EMPTY;
        } catch (IOException unreadable) {
            reader.corruptLines++;
        }
        return reader.excerpt();
    }

    private void readFile(Path file) {
        byte[] buffer = new byte[EventFormat.LINE_BYTES_MAX];
        lineLength = 0; // An unfinished last line is being written, or was torn by a crash.
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                splitLines(buffer, count);
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            beginMs = Excerpt.NEVER; // The journal is complete only from the next file on.
        } catch (IOException unreadable) {
            corruptLines++;
        }
    }

    private void splitLines(byte[] buffer, int count) {
        for (int i = 0; i < count; i++) {
            if (buffer[i] == '\n') {
                onLine();
                lineLength = 0;
            } else if (lineLength < line.length) {
                line[lineLength++] = buffer[i];
            } else {
                lineLength = line.length + 1;
            }
        }
    }

    private void onLine() {
        if (lineLength > line.length) {
            corruptLines++;
            return;
        }
        try {
            long session = EventFormat.sessionOf(line, lineLength);
            JournalEvent event =
                    isWanted(session) || beginMs == Excerpt.NEVER ? EventFormat.read(line, lineLength) : null;
            if (event != null && beginMs == Excerpt.NEVER) {
                beginMs = event.timeMs();
            }
            if (event != null && isWanted(event.session())) {
                keep(new Numbered(eventsRead++, event));
            }
        } catch (IllegalArgumentException corrupt) {
            corruptLines++;
        }
    }

    private boolean isWanted(long session) {
        return session == 0 ? sessions.size() == 1 : sessions.contains(session);
    }

    private void keep(Numbered next) {
        long session = next.event().session();
        if (session != 0 && counts.merge(session, 1, Integer::sum) <= FIRST_EVENTS) {
            first.add(next);
            return;
        }
        ArrayDeque<Numbered> kept = newest.computeIfAbsent(session, absent -> new ArrayDeque<>());
        kept.add(next);
        if (session == 0 && kept.size() > SERVER_EVENTS_MAX) {
            beginMs = Math.max(beginMs, kept.remove().event().timeMs());
        } else if (session != 0 && kept.size() > newestMax) {
            kept.remove();
            omittedEvents++;
        }
    }

    private Excerpt excerpt() {
        List<Numbered> all = new ArrayList<>(first);
        newest.values().forEach(all::addAll);
        all.sort(Comparator.comparingLong(Numbered::number));
        return new Excerpt(all.stream().map(Numbered::event).toList(), beginMs, corruptLines, omittedEvents, null);
    }
}
