package io.paddock.server.config.members;

import io.paddock.common.TextFile;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Problem.Kind;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.InvalidMembers;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.ensemble.PeerLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What the configuration says about an ensemble (operations, section 4).
 *
 * @param serverId the number in {@code dataDir/myid}, or 0
 * @param lines the {@code server.N} lines that are valid
 * @param ensemble null for a server that is alone
 */
public record Members(long serverId, List<MemberLine> lines, Ensemble ensemble) {

    public static final String ID_FILE = "myid";

    /** The text of the problem that a server of an ensemble has no ID. */
    public static final String MISSING_ID = "myid file is missing";

    public static Members read(Settings settings) {
        checkEnsembleKeys(settings);
        Collection<Setting> entries = memberEntries(settings);
        List<MemberLine> lines = lines(settings, entries);
        // What is wrong with a line says nothing about the list: no complaint that this server is not in it, or alone.
        boolean complete = lines.size()
                == entries.stream()
                        .filter(entry -> entry.key().startsWith(Keys.SERVER))
                        .count();
        boolean distributed = complete ? judge(settings, lines) : lines.size() > 1;
        Path idFile = idFile(settings);
        boolean hasFile = idFile != null && Files.isRegularFile(idFile);
        OptionalLong readId = hasFile ? serverId(settings, idFile) : settings.assumedServerId();
        boolean hasId = hasFile || (idFile != null && readId.isPresent());
        long serverId = readId.orElse(0);
        Ensemble ensemble = null;
        if (distributed) {
            ensemble = MemberList.ensemble(settings, lines, complete ? entries : List.of())
                    .withVersion(version(settings));
            if (!hasId) {
                settings.refuse(
                        settings.find(Keys.DATA_DIR), MISSING_ID, "this server's ID in the file myid in dataDir");
            } else if (complete && readId.isPresent()) {
                MemberList.checkOwn(settings, ensemble, idFile, serverId);
            }
        }
        return new Members(serverId, lines, ensemble);
    }

    public static MemberRules rules(Settings settings) {
        return new MemberRules(
                settings.flag(Keys.STANDALONE_ENABLED) ? 2 : 1,
                settings.flag(Keys.MULTI_ADDRESS) || settings.flag(Keys.MULTI_ADDRESS_PROPERTY));
    }

    /** Whether the list comes from a reconfig. A leader with other settings or of an earlier release may have accepted more than this server would. */
    public static boolean isCommitted(Settings settings) {
        return version(settings) != 0;
    }

    /** A committed list must start, because only a running ensemble can correct it. */
    static void reportBrokenRule(Settings settings, Setting at, InvalidMembers fault) {
        if (isCommitted(settings)) {
            String text = ". The ensemble has committed this list, so this server starts; ZooKeeper would not";
            settings.warn(at, fault.getMessage() + text, fault.expected());
        } else {
            settings.refuse(at, fault.getMessage(), fault.expected());
        }
    }

    private static List<MemberLine> lines(Settings settings, Collection<Setting> entries) {
        MemberRules rules = rules(settings);
        List<MemberLine> lines = new ArrayList<>();
        for (Setting entry : entries) {
            Peer peer = entry.key().startsWith(Keys.SERVER) ? parse(settings, entry) : null;
            if (peer == null) {
                continue;
            }
            try {
                rules.checkLine(peer);
            } catch (InvalidMembers fault) {
                reportBrokenRule(settings, entry, fault);
                if (!isCommitted(settings)) {
                    continue;
                }
            }
            lines.add(MemberLine.of(entry, peer));
        }
        return lines;
    }

    /** Returns null after it has reported a syntax error. */
    private static Peer parse(Settings settings, Setting line) {
        String id = line.key().substring(Keys.SERVER.length());
        try {
            return PeerLine.parse(Long.parseLong(id), line.value());
        } catch (NumberFormatException notANumber) {
            settings.refuse(line, "For input string: \"" + id + "\"", "a numeric server ID after " + Keys.SERVER);
        } catch (InvalidMembers fault) {
            settings.refuse(line, fault.getMessage(), fault.expected());
        }
        return null;
    }

    /** The entries about members, from the dynamic file if there is one, else from the file itself. */
    private static Collection<Setting> memberEntries(Settings settings) {
        List<Setting> own = new ArrayList<>(settings.entries());
        own.removeIf(entry -> !Keys.isMemberKey(entry.key()));
        Setting dynamicFile = settings.find(Keys.DYNAMIC_CONFIG_FILE);
        if (dynamicFile == null) {
            return own;
        }
        for (Setting entry : own) {
            String text = "parameter: " + entry.key() + " must be in a separate dynamic config file";
            settings.refuse(entry, text, "this line in " + dynamicFile.value());
        }
        return dynamicEntries(settings, dynamicFile);
    }

    private static Collection<Setting> dynamicEntries(Settings settings, Setting dynamicFile) {
        String text;
        try {
            text = TextFile.read(Path.of(dynamicFile.value()), StandardCharsets.ISO_8859_1);
        } catch (IOException | InvalidPathException unreadable) {
            settings.refuse(
                    dynamicFile,
                    "Error processing " + dynamicFile.value(),
                    "a readable file: " + unreadable.getMessage());
            return List.of();
        }
        List<Problem> broken = new ArrayList<>();
        Map<String, Setting> entries = new LinkedHashMap<>();
        for (Setting entry : PropertyLines.parse(text, dynamicFile.value(), broken)) {
            entries.put(entry.key(), entry);
        }
        broken.forEach(
                problem -> settings.report(problem.severity(), problem.at(), problem.text(), problem.expected()));
        for (Setting entry : entries.values()) {
            if (entry.key().equals("version")) {
                settings.refuse(entry, "dynamic file shouldn't have version inside", "the version in the file's name");
            } else if (!Keys.isMemberKey(entry.key())) {
                settings.refuse(entry, "Unrecognised parameter: " + entry.key(), "server, group and weight lines only");
            }
        }
        return entries.values();
    }

    /** The hexadecimal number behind the last dot of the dynamic file's name; 0 if there is none (quorum protocol 15.6). */
    private static long version(Settings settings) {
        Setting dynamicFile = settings.find(Keys.DYNAMIC_CONFIG_FILE);
        if (dynamicFile == null) {
            return 0;
        }
        String name = dynamicFile.value();
        int dot = name.lastIndexOf('.');
        try {
            return dot < 0 ? 0 : Long.parseLong(name.substring(dot + 1), 16);
        } catch (NumberFormatException nameWithoutVersion) {
            return 0;
        }
    }

    /** The table of operations, section 4.4. True if this server is a member of an ensemble. */
    private static boolean judge(Settings settings, List<MemberLine> lines) {
        long observers = lines.stream().filter(line -> !line.peer().voter()).count();
        long participants = lines.size() - observers;
        boolean standaloneAllowed = settings.flag(Keys.STANDALONE_ENABLED);
        Setting first = lines.isEmpty()
                ? settings.find(Keys.STANDALONE_ENABLED)
                : lines.get(0).at();
        if (participants == 0 && !standaloneAllowed) {
            String text = "standaloneEnabled = false then number of participants should be >0";
            settings.refuse(settings.find(Keys.STANDALONE_ENABLED), text, "server lines, or standaloneEnabled=true");
        } else if (participants == 0 && observers > 0) {
            String text = "Observers w/o participants is an invalid configuration";
            settings.refuse(first, text, "at least one participant");
        } else if (participants > 1 || participants == 1 && !standaloneAllowed) {
            if (participants <= 2) {
                String text = "No server failure will be tolerated. You need at least 3 servers.";
                settings.warn(Kind.VOTER_COUNT, first, text, null);
            } else if (participants % 2 == 0) {
                String text = "Non-optimal configuration, consider an odd number of servers.";
                settings.warn(Kind.VOTER_COUNT, first, text, null);
            }
            return true;
        } else if (participants == 1) {
            // Container images write such a line by default. Another host suggests that the other lines were forgotten.
            if (lines.get(0).peer().addresses().get(0).host().equals("localhost")) {
                settings.report(Severity.INFO, first, "Only one server specified: running standalone", null);
            } else {
                String text = "Invalid configuration, only one server specified (ignoring)";
                settings.report(Severity.ERROR, first, text, "no server lines for a standalone server");
            }
            if (observers > 0) {
                settings.refuse(first, "Observers w/o quorum is an invalid configuration", "no observers");
            }
        }
        return false;
    }

    private static void checkEnsembleKeys(Settings settings) {
        if (settings.int32(Keys.ELECTION_ALG) != 3) {
            Setting at = settings.find(Keys.ELECTION_ALG);
            settings.refuse(at, "Invalid electionAlg value. Only 3 is supported.", "3");
        }
        String peerType = settings.text(Keys.PEER_TYPE);
        if (!List.of("observer", "participant").contains(peerType.toLowerCase(Locale.ROOT))) {
            Setting at = settings.find(Keys.PEER_TYPE);
            settings.refuse(at, "Unrecognised peertype: " + peerType, "observer or participant");
        }
        boolean sasl = settings.flag(Keys.QUORUM_SASL);
        boolean learnerSasl = settings.flag(Keys.QUORUM_LEARNER_SASL);
        for (Key demand : List.of(Keys.QUORUM_LEARNER_SASL, Keys.QUORUM_SERVER_SASL)) {
            if (settings.flag(demand) && !sasl) {
                String text = "quorum.auth.enableSasl is disabled, so cannot enable " + demand.name();
                settings.refuse(settings.find(demand), text, "quorum.auth.enableSasl=true");
            }
        }
        if (settings.flag(Keys.QUORUM_SERVER_SASL) && sasl && !learnerSasl) {
            String text = "quorum.auth.learnerRequireSasl is disabled, so cannot enable quorum.auth.serverRequireSasl";
            settings.refuse(settings.find(Keys.QUORUM_SERVER_SASL), text, "quorum.auth.learnerRequireSasl=true");
        }
    }

    private static Path idFile(Settings settings) {
        Path dataDir = settings.directory(Keys.DATA_DIR);
        return dataDir == null ? null : dataDir.resolve(ID_FILE);
    }

    /** Empty if there is no number, which is then reported. */
    private static OptionalLong serverId(Settings settings, Path file) {
        Setting dataDir = settings.find(Keys.DATA_DIR);
        String text;
        try {
            text = TextFile.read(file, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
        } catch (IOException unreadable) {
            settings.refuse(dataDir, "Error processing " + file, "a readable file: " + unreadable.getMessage());
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException notANumber) {
            settings.refuse(
                    new Setting("myid", text, file.toString(), 1),
                    "serverid " + text + " is not a number",
                    "a decimal number in the first line");
            return OptionalLong.empty();
        }
    }
}
