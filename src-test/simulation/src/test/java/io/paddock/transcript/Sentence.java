package io.paddock.transcript;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Sync;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kind of input line in a transcript, and its effect on the server.
 *
 * @param shape the line's syntax: angle brackets mark placeholders, and bars separate alternatives
 */
record Sentence(String shape, Pattern pattern, BiConsumer<OneServer, LineArguments> meaning) {

    /** The values of a line's placeholders and alternatives, numbered from 1. */
    record LineArguments(Matcher line) {
        String text(int index) {
            return line.group(index);
        }

        long number(int index) {
            return Long.decode(line.group(index));
        }
    }

    static final List<Sentence> ALL = List.of(
            // Who else there is, and the world.
            of(
                    "<sid>: LOOKING|FOLLOWING|LEADING leader=<sid> epoch=<epoch> zxid=<zxid> round=<round>",
                    (server, words) -> {
                        Vote vote = new Vote(words.number(3), words.number(5), words.number(4));
                        server.hear(words.number(1), PeerState.valueOf(words.text(2)), vote, words.number(6));
                    }),
            of("<sid>: accepts", (server, words) -> server.link(words.number(1), words.number(1))),
            of("<sid>: connects", (server, words) -> server.link(words.number(1), EnsembleRole.INBOUND)),
            of("<sid>: hangs up", (server, words) -> server.unlink(words.number(1))),
            of("disk: done", (server, words) -> server.diskWorks()),
            of("time: <ms> ms", (server, words) -> server.pass(words.number(1))),
            of("power: fails and comes back", (server, words) -> server.dieAndStart()),
            of("operator: transfer to <sid>", (server, words) -> server.transferTo(words.number(1))),
            // Packets.
            of(
                    "<sid>: FOLLOWER_INFO <zxid>",
                    (server, words) ->
                            server.receive(words.number(1), PacketText.followerInfo(words.number(1), words.number(2)))),
            of(
                    "<sid>: LEADER_INFO <zxid>",
                    (server, words) -> server.receive(words.number(1), PacketText.leaderInfo(words.number(2)))),
            of(
                    "<sid>: FOLLOWER_INFO <zxid> of Paddock",
                    (server, words) -> server.receive(
                            words.number(1), PacketText.paddockFollowerInfo(words.number(1), words.number(2)))),
            of(
                    "<sid>: LEADER_INFO <zxid> of Paddock",
                    (server, words) -> server.receive(words.number(1), PacketText.paddockLeaderInfo(words.number(2)))),
            of(
                    "<sid>: ACK_EPOCH <zxid> epoch=<epoch>",
                    (server, words) -> server.receive(
                            words.number(1), PacketText.ackEpoch(words.number(2), (int) words.number(3)))),
            of(
                    "<sid>: DIFF|TRUNC|SNAP|NEW_LEADER|ACK|COMMIT|PING <zxid>",
                    (server, words) -> server.receive(
                            words.number(1), QuorumPacket.of(PacketType.valueOf(words.text(2)), words.number(3)))),
            of(
                    "<sid>: UP_TO_DATE|SYNC",
                    (server, words) ->
                            server.receive(words.number(1), QuorumPacket.of(PacketType.valueOf(words.text(2)), -1))),
            of("<sid>: PROPOSAL|INFORM <zxid> <change> by <client>", (server, words) -> {
                Clients.Client client = server.clients().named(words.text(5));
                PacketType type = PacketType.valueOf(words.text(2));
                server.receive(
                        words.number(1), server.packets().transaction(type, words.number(3), words.text(4), client));
            }),
            of("<sid>: REVALIDATE <client> valid|expired", (server, words) -> {
                Clients.Client client = server.clients().named(words.text(2));
                server.receive(
                        words.number(1),
                        PacketText.revalidated(client, words.text(3).equals("valid")));
            }),
            // Clients.
            of("<client>: open <ms> ms", (server, words) -> server.open(words.text(1), (int) words.number(2))),
            of("<client>: comes back", (server, words) -> server.comeBack(words.text(1))),
            of(
                    "<client>: create <path>",
                    (server, words) -> server.ask(
                            words.text(1), "create " + words.text(2), create(words.text(2), CreateMode.PERSISTENT))),
            of(
                    "<client>: create ephemeral <path>",
                    (server, words) -> server.ask(
                            words.text(1), "create " + words.text(2), create(words.text(2), CreateMode.EPHEMERAL))),
            of("<client>: sync", (server, words) -> server.ask(words.text(1), "sync", new Sync(Path.ROOT))));

    private static Create create(String path, CreateMode mode) {
        return new Create(OpCode.CREATE, Path.of(path), new byte[0], Acl.OPEN, mode);
    }

    private static Sentence of(String shape, BiConsumer<OneServer, LineArguments> meaning) {
        return new Sentence(shape, pattern(shape), meaning);
    }

    static Pattern pattern(String shape) {
        return Pattern.compile(shape.replaceAll("\\w+([|]\\w+)+", "($0)")
                .replaceAll("<(sid|epoch|round|ms)>", "(-?\\\\d+)")
                .replace("<sids>", "([\\d,]+)")
                .replace("<zxid>", "(0x\\p{XDigit}+|-1)")
                .replace("<change>", "(open|create /\\S+)")
                .replace("<path>", "(/\\S+)")
                .replace("<client>", "([a-z]+)")
                .replace("<file>", "(\\S+)"));
    }
}
