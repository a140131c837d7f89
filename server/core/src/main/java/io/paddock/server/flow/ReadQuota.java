package io.paddock.server.flow;

/** Limits the frames that one connection delivers in one iteration of its event loop (decision 0032). Owned by that loop. */
final class ReadQuota {

    /** The maximum number of frames per iteration. It applies to a single busy client too, because other clients may become busy at any time. */
    static final int FRAMES_MAX = 256;

    /** Each full multiple of this size in a frame counts as one additional request. */
    static final int BYTES_PER_REQUEST = 1 << 10;

    private enum State {
        /** No complete frame is waiting. */
        IDLE,
        READING,
        /** Frames are waiting, and the transport is going to call {@link ReadQuota#tryResume}. */
        SCHEDULED,
        /** Frames are waiting until backpressure ends and the loop resumes reading from the connection. */
        PARKED,
        /** The client has disconnected. All its frames are delivered, because the last one may close its session. */
        UNLIMITED
    }

    private final FlowControl flow;
    private final Transport transport;
    private State state = State.IDLE;
    private int framesLeft;
    private int requestsLeft;

    ReadQuota(FlowControl flow, Transport transport) {
        this.flow = flow;
        this.transport = transport;
    }

    /** Returns false if the frame must wait for the next iteration. The first frame of an iteration never waits. */
    boolean tryTake(int frameBytes) {
        if (state == State.IDLE) {
            refill();
            flow.onReaderArrived();
        }
        if (state != State.READING) {
            return state == State.UNLIMITED;
        } else if (framesLeft == 0 || requestsLeft <= 0) {
            flow.onHold(Hold.READ_QUOTA);
            schedule();
            return false;
        }
        framesLeft--;
        requestsLeft -= 1 + frameBytes / BYTES_PER_REQUEST;
        return true;
    }

    void endOfRead() {
        if (state == State.READING) {
            state = State.IDLE;
        }
    }

    boolean hasWaitingFrames() {
        return state == State.SCHEDULED || state == State.PARKED;
    }

    boolean tryResume(boolean framesWanted) {
        flow.addScheduledReaders(-1);
        if (state == State.UNLIMITED) {
            return false;
        } else if (framesWanted) {
            refill();
        } else {
            state = State.PARKED;
        }
        return framesWanted;
    }

    void onFramesWanted() {
        if (state == State.PARKED) {
            schedule();
        }
    }

    void lift() {
        state = State.UNLIMITED;
    }

    private void refill() {
        state = State.READING;
        framesLeft = FRAMES_MAX;
        requestsLeft = flow.requestsPerReader();
    }

    private void schedule() {
        state = State.SCHEDULED;
        flow.addScheduledReaders(1);
        transport.readLater();
    }
}
