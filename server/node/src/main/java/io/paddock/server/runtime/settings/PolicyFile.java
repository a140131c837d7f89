package io.paddock.server.runtime.settings;

import io.paddock.common.AuthId;
import io.paddock.common.TextFile;
import io.paddock.common.tls.FileState;
import io.paddock.server.access.AccessRules;
import io.paddock.server.policy.InvalidPolicy;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyParser;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and reloads the access policy from {@code accessPolicyFile}, and keeps the last valid policy. The policy confines identities to
 * subtrees. The ACL checks still apply. One thread calls {@link #refresh}, and any thread may read the state.
 */
public final class PolicyFile {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyFile.class);

    /** The maximum file size, which is enough for about 15,000 grants. */
    private static final int BYTES_MAX = 1 << 20;

    /**
     * @param changedMs when the policy's fingerprint (a hash of its content) last changed
     * @param modeChangedMs when the mode (audit or enforce) or the set of audited identities last changed
     * @param error why the file cannot be used now, or null
     */
    record State(Policy policy, long changedMs, long modeChangedMs, String error) {}

    private final Path file;
    private final AccessRules schemes;
    private List<FileState> loaded;
    private List<FileState> seen;
    private volatile State state;

    PolicyFile(Path file, AccessRules schemes) {
        this.file = file;
        this.schemes = schemes;
        loaded = FileState.of(List.of(file));
        seen = loaded;
        use(read(file, schemes));
    }

    /** Reads and parses the file. Throws {@link InvalidPolicy} with the file, line and cause. Comments in the file may have any encoding. */
    public static Policy read(Path file, AccessRules schemes) {
        String problem;
        try {
            return PolicyParser.parse(text(file), schemes);
        } catch (InvalidPolicy e) {
            problem = e.getMessage();
        } catch (IOException e) {
            problem = e.toString();
        }
        throw new InvalidPolicy("Cannot load the access policy " + file + " (accessPolicyFile): " + problem);
    }

    /** Returns the file's text. Throws {@link InvalidPolicy} if the file is missing or too large. */
    public static String text(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new InvalidPolicy("it is missing, or is not a file that this user can read");
        } else if (Files.size(file) > BYTES_MAX) {
            throw new InvalidPolicy("it is larger than " + BYTES_MAX + " bytes; grant whole networks and subtrees");
        }
        StringWriter text = new StringWriter();
        try (Reader in = TextFile.reader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            in.transferTo(text);
        }
        return text.toString();
    }

    State state() {
        return state;
    }

    /**
     * Reloads the file after a change. Waits until two calls in a row see the same file attributes, because a write may still be in
     * progress. Keeps trying after a failure, because a chmod that makes the file readable does not show as a change.
     */
    void refresh() {
        List<FileState> before = seen;
        seen = FileState.of(List.of(file));
        if (!seen.equals(before) || (seen.equals(loaded) && state.error == null)) {
            return;
        }
        try {
            Policy next = read(file, schemes);
            if (FileState.of(List.of(file)).equals(seen)) {
                loaded = seen;
                use(next);
            }
        } catch (InvalidPolicy e) {
            State last = state;
            if (!e.getMessage().equals(last.error)) {
                LOG.error(
                        "{}. The server keeps the previous policy, but would not start with this file.",
                        e.getMessage());
            }
            state = new State(last.policy, last.changedMs, last.modeChangedMs, e.getMessage());
        }
    }

    private void use(Policy next) {
        State last = state;
        boolean same = last != null && last.policy.fingerprint().equals(next.fingerprint());
        boolean sameMode = last != null
                && last.policy.isEnforced() == next.isEnforced()
                && (!next.isEnforced() || last.policy.audited().equals(next.audited()));
        long nowMs = System.currentTimeMillis();
        state = new State(next, same ? last.changedMs : nowMs, sameMode ? last.modeChangedMs : nowMs, null);
        LOG.info(
                "Loaded the access policy {}: mode {}, fingerprint {}, grants: {}",
                file,
                next.mode(),
                next.fingerprint(),
                next.rules().size());
        next.warnings().forEach(warning -> LOG.warn("Check the access policy {}, {}", file, warning));
        if (!next.admits(List.of(new AuthId("ip", "127.0.0.1")))) {
            LOG.warn(
                    "The networks in {} do not include 127.0.0.1. Add it unless the policy should refuse local scripts and probes.",
                    file);
        }
    }
}
