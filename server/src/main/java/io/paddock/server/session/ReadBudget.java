package io.paddock.server.session;

/**
 * How much a shard reads in one go. A passage of the gate keeps the replica waiting, a burst the sockets of the loop; so each ends when it
 * has had its share of requests, of reply bytes, or of work that short replies do not show.
 *
 * <p>Owned by the event loop of its shard.
 */
final class ReadBudget {

    /** Requests served in one passage of the gate: some 100 us of work. */
    private static final int PASSAGE_REQUESTS = 256;

    /** The same in bytes of their replies, which are sent while they are in the processor's cache. */
    private static final int PASSAGE_OUTPUT_BYTES = 256 << 10;

    /** The same in znodes, watches and changes that requests have walked over. */
    static final int PASSAGE_STEPS = 4096;

    /** So many passages' worth of bytes or steps end a burst. Its requests are as few as the limit on outstanding ones allows. */
    static final int BURST_PASSAGES = 64;

    private int requests;
    private long bytes;
    private long steps;
    private long burstBytes;
    private long burstSteps;

    void beginBurst() {
        burstBytes = 0;
        burstSteps = 0;
    }

    void beginPassage() {
        requests = 0;
        bytes = 0;
        steps = 0;
    }

    void served(int replyBytes, long walked) {
        requests++;
        bytes += replyBytes;
        burstBytes += replyBytes;
        walked(walked);
    }

    /** Also for a request that has to wait. */
    void walked(long walked) {
        steps += walked;
        burstSteps += walked;
    }

    boolean isPassageFull() {
        return requests >= PASSAGE_REQUESTS || bytes >= PASSAGE_OUTPUT_BYTES || steps >= PASSAGE_STEPS;
    }

    boolean isBurstFull() {
        return burstBytes >= (long) BURST_PASSAGES * PASSAGE_OUTPUT_BYTES
                || burstSteps >= (long) BURST_PASSAGES * PASSAGE_STEPS;
    }
}
