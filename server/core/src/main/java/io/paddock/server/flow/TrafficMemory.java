package io.paddock.server.flow;

/**
 * The memory for requests and responses. All event loops share one instance for as long as the server serves clients without interruption.
 * Thread-safe.
 *
 * @param frames long frames that are being received or wait to be decoded
 * @param requests decoded requests that have no response yet
 * @param responses responses larger than {@code loopBufferBytes} that are built and not yet flushed
 * @param loopBufferBytes see {@link MemoryBudget#loopBufferBytes}
 */
public record TrafficMemory(
        ByteSemaphore frames, ByteSemaphore requests, ByteSemaphore responses, int loopBufferBytes) {

    public static TrafficMemory of(MemoryBudget budget) {
        return new TrafficMemory(
                new ByteSemaphore(budget.frameBytes()),
                new ByteSemaphore(budget.requestBytes()),
                new ByteSemaphore(budget.hugeResponseBytes()),
                budget.loopBufferBytes());
    }
}
