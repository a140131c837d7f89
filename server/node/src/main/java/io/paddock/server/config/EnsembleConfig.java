package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.members.MemberFiles;
import io.paddock.server.config.members.Members;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.zab.peer.ObserverOptions;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * What a member of an ensemble needs to know beside what every server does (operations, sections 2.2, 3.3 and 4).
 *
 * @param ensemble all members, this server among them
 * @param proposed others that were proposed when this server was last up; the same if there were none
 * @param rules the rules that a change of the members must follow
 * @param files where members are remembered that change while the server runs; null if they do not, or there is no file
 * @param initLimit ticks for finding, joining and synchronizing with a leader
 * @param syncLimit ticks of silence between leader and learner
 * @param listenOnAllAddresses the ports for other members are bound to the wildcard address
 * @param connectMsMax what connecting to another member may take
 * @param identifyMsMax what a connection to the election port may take to say who it is; not positive: syncLimit
 * @param keepAlive keep-alive on connections between members
 * @param electionPortBindRetries attempts to bind the election port, a second apart; 0 = for ever
 * @param leaderServes clients may connect to the leader
 * @param leaderSilenceMs the leader timeout, under a Paddock leader; 1 or more
 * @param newEnsembleWaitMs how long servers without data that are a quorum wait for the other voters before they begin a new
 *     ensemble; negative if all have to be there
 * @param catchUpBytesMax what may wait behind the synchronization of a learner; not positive: a quarter of the heap
 * @param oracle the file that lets one of two voters go on alone; null if there is none
 * @param syncAsksQuorum a leader answers a sync only when a quorum has shown that it still leads
 * @param followersCommit a leader lets far followers commit before it does
 * @param keepConnections client connections stay open through a leader change
 * @param keepCreate2InMulti a multi that a ZooKeeper server forwards keeps its create2 operations
 */
public record EnsembleConfig(
        Ensemble ensemble,
        Ensemble proposed,
        MemberRules rules,
        MemberFiles files,
        int initLimit,
        int syncLimit,
        boolean listenOnAllAddresses,
        int connectMsMax,
        int identifyMsMax,
        boolean keepAlive,
        int electionPortBindRetries,
        boolean leaderServes,
        long leaderSilenceMs,
        long newEnsembleWaitMs,
        long catchUpBytesMax,
        ObserverOptions observers,
        Path oracle,
        boolean syncAsksQuorum,
        boolean followersCommit,
        boolean keepConnections,
        boolean keepCreate2InMulti) {

    private static final int BIND_RETRIES = 3;

    /** @param ensemble null for a server that is alone: then there is no such configuration */
    static EnsembleConfig read(Settings settings, Ensemble ensemble, long sid) {
        if (ensemble == null) {
            return null;
        }
        int retries = settings.int32(Keys.ELECTION_PORT_BIND_RETRY);
        boolean changes = settings.flag(Keys.RECONFIG_ENABLED) && settings.path() != null;
        MemberFiles files = changes ? new MemberFiles(settings.path(), sid) : null;
        return new EnsembleConfig(
                ensemble,
                files != null && settings.isSet(Keys.DYNAMIC_CONFIG_FILE)
                        ? proposed(settings, files, ensemble)
                        : ensemble,
                Members.rules(settings),
                files,
                limit(settings, Keys.INIT_LIMIT, 10),
                limit(settings, Keys.SYNC_LIMIT, 5),
                settings.flag(Keys.QUORUM_LISTEN_ON_ALL),
                settings.int32(Keys.CNX_TIMEOUT),
                settings.int32(Keys.QUORUM_CNXN_TIMEOUT),
                settings.flag(Keys.PEER_KEEP_ALIVE),
                retries < 0 ? BIND_RETRIES : retries,
                !settings.isExactly(Keys.LEADER_SERVES, "no"),
                Math.max(1, settings.int64(Keys.LEADER_SILENCE)),
                settings.int64(Keys.NEW_ENSEMBLE_WAIT),
                settings.int64(Keys.CATCH_UP_BYTES),
                observers(settings),
                oracle(settings, ensemble),
                settings.flag(Keys.SYNC_ASKS_QUORUM),
                settings.flag(Keys.FOLLOWERS_COMMIT),
                settings.flag(Keys.KEEP_CONNECTIONS),
                settings.flag(Keys.KEEP_CREATE2_IN_MULTI));
    }

    private static ObserverOptions observers(Settings settings) {
        int port = settings.int32(Keys.OBSERVER_MASTER_PORT);
        if (port < 0 || port > Settings.PORT_MAX) {
            settings.warn(
                    Keys.OBSERVER_MASTER_PORT,
                    "This is not a valid port; observers connect to the leader",
                    "1 to 65535, or 0 for no observer masters");
            port = 0;
        }
        boolean inFile = settings.flag(Keys.SYNC_ENABLED);
        return new ObserverOptions(
                port,
                settings.isSet(Keys.OBSERVER_SYNC_ENABLED) ? settings.flag(Keys.OBSERVER_SYNC_ENABLED) : inFile,
                syncsMax(settings, Keys.SNAP_SYNCS),
                syncsMax(settings, Keys.DIFF_SYNCS));
    }

    private static int syncsMax(Settings settings, Key key) {
        return settings.positive(key, "With this limit no observer could sync; using %s", "1 or more");
    }

    private static Path oracle(Settings settings, Ensemble ensemble) {
        Setting at = settings.find(Keys.ORACLE);
        if (at == null) {
            return null;
        }
        String meaning = Oracle.suits(ensemble)
                ? "While this file begins with 1, this server continues without the other voter. Writes are then on one disk only, and are lost if the other server later continues by itself. If the files of both servers begin with 1, both may lead (split brain)"
                : "The oracle is ignored, because it needs exactly 2 voters and no groups";
        settings.warn(at, meaning, null);
        try {
            return Path.of(at.value());
        } catch (InvalidPathException e) {
            settings.refuse(at, e.getReason(), "the path of a file");
            return null;
        }
    }

    private static Ensemble proposed(Settings settings, MemberFiles files, Ensemble ensemble) {
        try {
            Ensemble proposed = files.proposed();
            return proposed == null ? ensemble : proposed;
        } catch (IOException unreadable) {
            settings.refuse(settings.find(Keys.RECONFIG_ENABLED), unreadable.getMessage(), "a readable file, or none");
            return ensemble;
        }
    }

    private static int limit(Settings settings, Key key, int sampleTicks) {
        int ticks = settings.int32(key);
        if (ticks < 0) {
            settings.warn(key, key.name() + " is negative; using " + sampleTicks, "a number of ticks, 1 or more");
            return sampleTicks;
        } else if (ticks == 0) {
            settings.refuse(settings.find(key), key.name() + " is not set", "a number of ticks, 1 or more");
            return 1;
        }
        return ticks;
    }
}
