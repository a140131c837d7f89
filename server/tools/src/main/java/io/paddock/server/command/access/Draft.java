package io.paddock.server.command.access;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.command.access.Applications.Application;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.policy.PolicyParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Drafts a policy from observed requests. The grants of two applications never overlap. In each subtree that only one application uses, that
 * application gets the longest prefix that covers its requests. Every other grant is commented out, for the operator to decide. Used once, by one thread.
 */
final class Draft {
    /** A use is not {@code needed} if the policy tolerates it on an ancestor of the application's other paths. */
    private record Use(Path path, boolean below, int permissions, boolean needed) {
        boolean changes() {
            return needed && permissions != Acl.READ;
        }
    }

    private static final Set<Action> TOLERATED =
            Set.of(Action.EXISTS, Action.WATCH, Action.RESTORE_WATCH, Action.CREATE, Action.DELETE);
    private static final Path RESERVED = Path.of("/zookeeper");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\v\\x{fffd}]");

    private final List<Application> applications;
    /** The applications that use a path or its descendants. */
    private final Map<Path, Set<String>> users = new HashMap<>();
    /** The applications that use descendants whose names the servers have not kept. */
    private final Map<Path, Set<String>> usersBelow = new HashMap<>();

    private final List<String> lines = new ArrayList<>(List.of("mode audit"));

    Draft(List<Application> applications) {
        this.applications = applications;
        Set<Path> changed = new HashSet<>();
        applications.forEach(app -> uses(app).stream().filter(Use::changes).forEach(use -> changed.add(use.path)));
        for (Application app : applications) {
            for (Use use : uses(app)) {
                // A znode belongs to its writer, even if others read it.
                if (use.changes() || (use.needed && (use.below || !changed.contains(use.path)))) {
                    lineage(use.path).forEach(path -> at(users, path).add(app.name()));
                }
                if (use.below) {
                    at(usersBelow, use.path).add(app.name());
                }
            }
        }
    }

    /** Adds its own warning to the list, and repeats all warnings as comments. */
    String text(List<String> warnings) {
        applications.forEach(this::addApplication);
        if (applications.isEmpty()) {
            warnings.add("The servers have seen no application since their start, so the draft grants nothing.");
        } else if (lines.stream().anyMatch(line -> line.startsWith("# grant "))) {
            warnings.add(
                    "Review the grants that are commented out. If several identities are one application, use --app.");
        }
        warnings.forEach(warning -> lines.add("# Warning: " + warning));
        return lines.stream()
                .map(line -> UNPRINTABLE.matcher(line).replaceAll("?"))
                .collect(Collectors.joining("\n", "", "\nend\n"));
    }

    private void addApplication(Application app) {
        Map<Path, List<Use>> bySubtree = new TreeMap<>();
        Map<Path, Integer> shared = new TreeMap<>();
        lines.addAll(List.of("", "# Application " + app.name()));
        for (Use use : uses(app)) {
            Path subtree = ownSubtree(app.name(), use.path);
            if (subtree != null) {
                bySubtree.computeIfAbsent(subtree, first -> new ArrayList<>()).add(use);
            } else if (use.needed) {
                Path top = lineage(use.path).stream()
                        .filter(shared::containsKey)
                        .findFirst()
                        .orElse(use.path);
                shared.merge(top, use.permissions, (a, b) -> a | b);
            } else if ((use.permissions & Acl.CREATE) != 0) {
                lines.add("# This shared ancestor must exist as a persistent znode: " + use.path);
            }
        }
        bySubtree.forEach((subtree, uses) -> addOwnGrant(app, subtree, uses));
        shared.forEach((path, permissions) ->
                addGrant(app, path, permissions, path.isRoot() ? "covers all znodes" : "other applications use it"));
    }

    private void addOwnGrant(Application app, Path subtree, List<Use> uses) {
        Path prefix = null;
        int permissions = Acl.READ;
        for (Use use : uses) {
            boolean creates = (use.permissions & Acl.CREATE) != 0;
            if (use.needed || creates) {
                // The next znode that the application creates may have another name.
                boolean widens = creates && use.needed && !use.below && !use.path.equals(subtree);
                Path path = widens ? use.path.parent() : use.path;
                while (prefix != null && !path.isPrefixOf(prefix)) {
                    path = path.parent();
                }
                prefix = path;
            }
            permissions |= use.permissions == Acl.READ ? 0 : use.permissions | Acl.CREATE | Acl.DELETE | Acl.WRITE;
        }
        if (prefix != null) {
            addGrant(app, prefix, permissions, null);
        }
    }

    private void addGrant(Application app, Path prefix, int permissions, String objection) {
        for (String grantee : app.grantees()) {
            String line = "grant " + PolicyParser.quote(prefix.toString()) + " " + PolicyParser.quote(grantee) + " "
                    + PolicyParser.letters(permissions);
            String reason = objection;
            if (UNPRINTABLE.matcher(line).find() || prefix.toString().endsWith("*")) {
                reason = "a name has an unprintable character (?) or ends with *";
            } else if (RESERVED.isPrefixOf(prefix) && permissions != Acl.READ) {
                reason = "it can change quotas or the membership";
            } else if (reason == null && applications.stream().anyMatch(other -> shares(other, app, grantee))) {
                reason = "another application has this identity too";
            }
            lines.add(reason == null ? line : "# " + line + "  # " + reason);
        }
    }

    private static boolean shares(Application other, Application app, String grantee) {
        return !other.name().equals(app.name())
                && other.clients().stream().anyMatch(client -> Applications.matches(grantee, client));
    }

    /** Returns the largest subtree around the path that no other application uses, or null. */
    private Path ownSubtree(String app, Path path) {
        return lineage(path).stream()
                .takeWhile(each -> Set.of(app).containsAll(at(usersBelow, each)))
                .filter(each -> Set.of(app).equals(users.get(each)))
                .findFirst()
                .orElse(null);
    }

    /** A request with an invalid path fails under any policy. */
    private static List<Use> uses(Application app) {
        List<Row> rows =
                app.rows().stream().filter(row -> Path.of(row.path()).isValid()).toList();
        Set<Path> ancestors = new HashSet<>(Set.of(Path.ROOT));
        for (Row row : rows) {
            Path path = Path.of(row.path());
            ancestors.addAll(lineage(row.below() || path.isRoot() ? path : path.parent()));
        }
        List<Use> uses = new ArrayList<>();
        for (Row row : rows) {
            Path path = Path.of(row.path());
            boolean needed = row.below() || !ancestors.contains(path) || !TOLERATED.containsAll(row.actions());
            int permissions =
                    row.actions().stream().mapToInt(Action::leastGrant).reduce(0, (a, b) -> a | b);
            uses.add(new Use(path, row.below(), permissions, needed));
        }
        return uses;
    }

    /** Returns the path's ancestors from the top, without the root, and then the path. */
    private static List<Path> lineage(Path path) {
        List<Path> all = new ArrayList<>();
        for (Path each = path; !each.isRoot(); each = each.parent()) {
            all.add(0, each);
        }
        return all;
    }

    private static Set<String> at(Map<Path, Set<String>> names, Path path) {
        return names.computeIfAbsent(path, first -> new TreeSet<>());
    }
}
