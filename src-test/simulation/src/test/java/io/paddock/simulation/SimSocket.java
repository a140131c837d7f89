package io.paddock.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A TCP connection between a client and a server. It carries whole frames, in order and with delays. */
final class SimSocket {

    /** What the socket tells the server. */
    interface Listener {
        /** Frames have arrived, or the client has closed its end. */
        void onReadable();

        /** The client has read some output. */
        void onOutputRead();
    }

    /** What the socket tells the client. */
    interface Client {
        void onFrame(byte[] frame);

        void onDisconnected();

        /** The session layer has taken a frame. */
        default void onTaken(SimSocket socket) {}

        /** The server sends a frame, which arrives later. */
        default void onSending(SimPeer peer) {}
    }

    private final Agenda agenda;
    private final Luck luck;
    private final SimPeer peer;
    private final Client client;
    private final Workload workload;
    private Listener server;

    /** The frames that the client has written in this instant, or null. They arrive together. */
    private List<byte[]> packet;

    private long lastArrivalMs;
    private final ArrayDeque<byte[]> input = new ArrayDeque<>();
    private boolean clientClosed;
    private boolean inputEnded;
    private boolean openedEarly;

    private final ArrayDeque<byte[]> output = new ArrayDeque<>();
    private long outputBytes;
    private boolean serverClosed;
    private boolean readScheduled;
    private long readsAgainMs;
    private boolean slow;
    private boolean operatorCloses;

    SimSocket(SimWorld world, Luck luck, SimPeer peer, Client client) {
        this.agenda = world.agenda();
        this.workload = world.workload();
        this.luck = luck;
        this.peer = peer;
        this.client = client;
    }

    SimPeer peer() {
        return peer;
    }

    // The client's end.

    void write(byte[] frame) {
        if (packet == null) {
            List<byte[]> frames = new ArrayList<>();
            packet = frames;
            agenda.after(0, () -> packet = null);
            arrive(() -> input.addAll(frames));
        }
        packet.add(frame);
    }

    /** Half of the closes are resets, which discard the frames that the server has not read. */
    void closeByClient() {
        clientClosed = true;
        boolean reset = luck.chance(0.5);
        arrive(() -> {
            inputEnded = true;
            if (reset) {
                input.clear();
            }
        });
    }

    /** The client leaves, and the server is not told. */
    void abandon() {
        clientClosed = true;
    }

    /** Nothing that the client sends from now on arrives within that time. If the client leaves meanwhile, the connection is half-open. */
    void stall(long ms) {
        packet = null;
        lastArrivalMs = Math.max(lastArrivalMs, agenda.nowMs() + ms);
    }

    /** When all that the client has sent reaches the server. */
    long lastArrivalMs() {
        return lastArrivalMs;
    }

    boolean isClosedByServer() {
        return serverClosed;
    }

    private void arrive(Runnable arrival) {
        long delayMs = workload.isDisturbed() && luck.chance(0.02) ? luck.between(0, 300) : luck.between(0, 3);
        lastArrivalMs = Math.max(lastArrivalMs, agenda.nowMs() + delayMs);
        agenda.at(lastArrivalMs, () -> {
            arrival.run();
            server.onReadable();
        });
    }

    /** The client reads nothing for that time; 0 to read again. */
    void stopReading(long ms) {
        readsAgainMs = agenda.nowMs() + ms;
        agenda.at(readsAgainMs, this::scheduleRead);
    }

    /** A slow client reads one frame at a time, with pauses. */
    void readSlowly(boolean slowly) {
        slow = slowly;
    }

    private void scheduleRead() {
        if (!readScheduled) {
            readScheduled = true;
            agenda.after(slow ? luck.between(1, 20) : luck.between(0, 2), this::read);
        }
    }

    private void read() {
        readScheduled = false;
        if (clientClosed || agenda.nowMs() < readsAgainMs) {
            return;
        }
        int frames = Math.min(output.size(), slow ? 1 : Integer.MAX_VALUE);
        for (int i = 0; i < frames && !clientClosed; i++) {
            byte[] frame = output.remove();
            outputBytes -= frame.length;
            client.onFrame(frame);
        }
        if (frames > 0) {
            server.onOutputRead();
        }
        if (!output.isEmpty()) {
            scheduleRead();
        } else if (serverClosed && !clientClosed) {
            clientClosed = true;
            client.onDisconnected();
        }
    }

    // The server's end.

    void listen(Listener listener) {
        server = listener;
    }

    /** The next frame from the client, or null. */
    byte[] peek() {
        return input.peek();
    }

    byte[] poll() {
        return input.poll();
    }

    /** Whether the client has closed its end after the frames that have arrived. */
    boolean hasInputEnded() {
        return inputEnded;
    }

    /** The session layer has taken a frame. */
    void onTaken() {
        if (!clientClosed) {
            client.onTaken(this);
        }
    }

    /** The server sends the connect response before it has applied the connection's marker. */
    void onOpenedEarly() {
        openedEarly = true;
    }

    boolean wasOpenedEarly() {
        return openedEarly;
    }

    void send(byte[] frame) {
        if (!serverClosed) {
            if (!clientClosed) {
                client.onSending(peer);
            }
            output.add(frame);
            outputBytes += frame.length;
            scheduleRead();
        }
    }

    /** The bytes that the client has not read yet. */
    long outputBytes() {
        return outputBytes;
    }

    /** An operator has told the server to close some or all of its connections. */
    void onOperatorCloses() {
        operatorCloses = true;
    }

    boolean mayBeClosedByOperator() {
        return operatorCloses;
    }

    /** The client still receives what was sent. */
    void closeByServer() {
        serverClosed = true;
        scheduleRead();
    }

    /** The output that the client has not read is lost. */
    void resetByServer() {
        output.clear();
        outputBytes = 0;
        closeByServer();
    }

    @Override
    public String toString() {
        return client + " at " + peer;
    }
}
