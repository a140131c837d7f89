package io.paddock.simulation;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/** The sending end of one direction of a connection. Its packets leave one after the other, and the rest wait in a buffer without a limit. */
final class Bandwidth {

    static final long UNLIMITED = 0;

    /** A long packet leaves in pieces of a tenth of a second, which is how often a server reports that a part has arrived. */
    private static final int PIECES_PER_SECOND = 10;

    private final Agenda agenda;
    private final LongSupplier bytesPerSecond;
    private final Runnable onPieceLeft;
    private final Runnable onPacketLeft;

    /** The sizes of the packets that have not left. */
    private final ArrayDeque<Integer> packets = new ArrayDeque<>();
    /** How much of the oldest packet has left at {@link #busyUntilMicros}. */
    private long leftBytes;

    private long busyUntilMicros;
    private long queuedBytes;

    Bandwidth(Agenda agenda, LongSupplier bytesPerSecond, Runnable onPieceLeft, Runnable onPacketLeft) {
        this.agenda = agenda;
        this.bytesPerSecond = bytesPerSecond;
        this.onPieceLeft = onPieceLeft;
        this.onPacketLeft = onPacketLeft;
    }

    /** The size of the packets that have not left completely. */
    long queuedBytes() {
        return queuedBytes;
    }

    void send(int bytes) {
        queuedBytes += bytes;
        packets.add(bytes);
        if (packets.size() == 1) {
            transmit();
        }
    }

    private void transmit() {
        long rate = bytesPerSecond.getAsLong();
        while (!packets.isEmpty()) {
            if (busyUntilMicros / 1_000 > agenda.nowMs()) {
                agenda.at(busyUntilMicros / 1_000, this::transmit);
                return;
            } else if (rate == UNLIMITED || leftBytes == packets.peek()) {
                queuedBytes -= packets.remove();
                leftBytes = 0;
                onPacketLeft.run();
            } else {
                if (leftBytes > 0) {
                    onPieceLeft.run();
                }
                long piece = Math.min(packets.peek() - leftBytes, rate / PIECES_PER_SECOND);
                leftBytes += piece;
                busyUntilMicros = Math.max(busyUntilMicros, 1_000 * agenda.nowMs()) + piece * 1_000_000 / rate;
            }
        }
    }
}
