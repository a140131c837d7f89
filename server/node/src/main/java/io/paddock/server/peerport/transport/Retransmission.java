package io.paddock.server.peerport.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.paddock.server.zab.peer.ZabOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How Linux resends lost packets between servers. TCP normally doubles its wait after each loss, so a few losses in a row stall a connection
 * for seconds. The server at its end is then cut off, and must mute its clients (G6).
 *
 * @param giveUpMs a connection breaks if its data stays unacknowledged for this long
 * @param leaderTimeoutMs the longest wait between two attempts, but at least the default leader timeout, because Linux accepts no less
 */
public record Retransmission(int giveUpMs, long leaderTimeoutMs) {

    private static final Logger LOG = LoggerFactory.getLogger(Retransmission.class);

    private static final int IPPROTO_TCP = 6;

    /** The first six attempts do not double the wait, if fewer than four packets are in flight. With BBR, it rarely has an effect. */
    static final ChannelOption<Integer> THIN_LINEAR_TIMEOUTS =
            new IntegerUnixChannelOption("TCP_THIN_LINEAR_TIMEOUTS", IPPROTO_TCP, 16);

    /** Needs Linux 6.15. */
    static final ChannelOption<Integer> RTO_MAX_MS = new IntegerUnixChannelOption("TCP_RTO_MAX_MS", IPPROTO_TCP, 44);

    /** The channel must use epoll. */
    void applyTo(Channel channel) {
        trySet(channel, THIN_LINEAR_TIMEOUTS, 1);
        // Without a user timeout, Linux resends data only a number of times, and shorter waits use those up sooner.
        if (trySet(channel, EpollChannelOption.TCP_USER_TIMEOUT, giveUpMs)) {
            trySet(channel, RTO_MAX_MS, (int) Math.min(Math.max(leaderTimeoutMs, ZabOptions.SILENCE_MS), giveUpMs));
        }
    }

    /** As an option of the bootstrap, a refused option would close the connection. Old kernels and imitations of Linux refuse some. */
    private static boolean trySet(Channel channel, ChannelOption<Integer> option, int value) {
        try {
            return channel.config().setOption(option, value);
        } catch (ChannelException refused) {
            LOG.debug("Cannot set {} on a connection between servers: {}", option, Sockets.reason(refused));
            return false;
        }
    }
}
