package io.paddock.server.clientport;

/**
 * How many frames of one connection are taken before its loop goes to the others, and when the next ones are (decision 0032).
 *
 * <p>Owned by that loop.
 */
final class Turn {

    /** Also of a client that is alone: others may come. */
    static final int FRAMES_MAX = 256;

    /** A frame counts once more against the share for so many bytes. */
    static final int REQUEST_BYTES = 1 << 10;

    private enum State {
        /** No whole frame waits. */
        IDLE,
        TAKING,
        /** Frames are left over, and {@link Turn#tryBeginNext} is going to be called. */
        QUEUED,
        /** Frames are left over until the shard wants them. */
        PARKED,
        /** The client has hung up: all that it has sent is taken. */
        LAST
    }

    private final Crowd crowd;
    private final Runnable callLater;
    private State state = State.IDLE;
    private int framesLeft;
    private int shareLeft;

    /** @param callLater sees to it that {@link #tryBeginNext} is called when the loop has been to its sockets */
    Turn(Crowd crowd, Runnable callLater) {
        this.crowd = crowd;
        this.callLater = callLater;
    }

    /** False if that frame has to wait for the next turn. The first of a turn never does. */
    boolean tryTake(int frameBytes) {
        if (state == State.IDLE) {
            begin();
            crowd.onArrived();
        }
        if (state != State.TAKING) {
            return state == State.LAST;
        } else if (framesLeft == 0 || shareLeft <= 0) {
            queue();
            return false;
        }
        framesLeft--;
        shareLeft -= 1 + frameBytes / REQUEST_BYTES;
        return true;
    }

    /** All frames that have come were offered. */
    void end() {
        if (state == State.TAKING) {
            state = State.IDLE;
        }
    }

    boolean isAwaited() {
        return state == State.QUEUED || state == State.PARKED;
    }

    boolean tryBeginNext(boolean framesWanted) {
        crowd.onDequeued();
        if (state == State.LAST) {
            return false;
        } else if (framesWanted) {
            begin();
        } else {
            state = State.PARKED;
        }
        return framesWanted;
    }

    void onFramesWanted() {
        if (state == State.PARKED) {
            queue();
        }
    }

    void beginLast() {
        state = State.LAST;
    }

    private void begin() {
        state = State.TAKING;
        framesLeft = FRAMES_MAX;
        shareLeft = crowd.share();
    }

    private void queue() {
        state = State.QUEUED;
        crowd.onQueued();
        callLater.run();
    }
}
