package io.paddock.server.command.access;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.command.access.Applications.Application;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.read.ZnodeFacts;
import io.paddock.server.read.ZnodeFacts.Lifetime;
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
import java.util.stream.Stream;

/**
 * Drafts an access policy for {@code paddock access --draft}: extends the current policy with grants for the requests that the servers have
 * observed. Used once, by one thread.
 *
 * <p>The new grants of one application never overlap the grants of another application. If only one application uses a subtree, it gets a
 * grant for the common path prefix of its requests. That prefix is widened to its parent as long as the parent is in that subtree and has
 * no other child. A prefix in {@code /zookeeper} is not widened. Every other grant is commented out for the operator to review.
 */
final class Draft {
    /**
     * An observed use of a path.
     *
     * @param below true if the requests were for descendants of the path, whose names the servers did not record
     * @param needed false if the use needs no grant of its own. The policy allows some actions on the ancestors of a granted path.
     */
    private record Use(Path path, boolean below, int permissions, boolean needed, boolean readsAcl) {
        boolean changes() {
            return needed && permissions != Acl.READ;
        }
    }

    /** The actions that need no grant of their own on an ancestor of the application's other paths. */
    private static final Set<Action> ALLOWED_ON_ANCESTORS =
            Set.of(Action.EXISTS, Action.WATCH, Action.RESTORE_WATCH, Action.CREATE, Action.DELETE);

    private static final Path RESERVED = Path.of("/zookeeper");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\v\\x{fffd}]");
    private static final String REMARKS = "# Remarks of paddock access --draft";
    /** The application name for an existing grant that matches no observed application. No real application has this name. */
    private static final String UNOBSERVED = "";

    private final List<Application> applications;
    private final CurrentPolicy current;
    private final KnownZnodes znodes;
    private final Set<List<String>> started;
    /** The applications that use a path or its descendants. */
    private final Map<Path, Set<String>> users = new HashMap<>();
    /** The applications that use unknown descendants of a path. The servers record only a limited number of paths. */
    private final Map<Path, Set<String>> usersBelow = new HashMap<>();

    private final List<String> lines = new ArrayList<>();
    private final List<Grant> grants;
    private final Set<String> ownWarnings = new TreeSet<>();
    private final Set<String> ownAdvice = new TreeSet<>();

    /** @param started the clients whose startup the servers have observed */
    Draft(List<Application> applications, CurrentPolicy current, KnownZnodes znodes, Set<List<String>> started) {
        this.applications = applications;
        this.current = current;
        this.znodes = znodes;
        this.started = started;
        this.grants = new ArrayList<>(current.grants());
        current.grants().forEach(this::reserve);
        Set<Path> changed = new HashSet<>();
        applications.forEach(app -> uses(app).stream().filter(Use::changes).forEach(use -> changed.add(use.path)));
        changed.addAll(changed.stream()
                .filter(path -> znodes.is(path, Lifetime.EPHEMERAL))
                .map(Path::parent)
                .toList());
        for (Application app : applications) {
            for (Use use : uses(app)) {
                // A znode belongs to its writer, even if others read it.
                if (use.changes() || (use.needed && (use.below || !changed.contains(use.path)))) {
                    ancestorsAndSelf(use.path)
                            .forEach(path -> applicationsAt(users, path).add(app.name()));
                }
                if (use.below) {
                    applicationsAt(usersBelow, use.path).add(app.name());
                }
            }
        }
    }

    /**
     * Marks a subtree as used if the current policy grants more than read access to it. This keeps other applications out of the subtree,
     * even if the servers have observed no request of the grant's application.
     */
    private void reserve(Grant grant) {
        if (grant.permissions() == Acl.READ) {
            return;
        }
        List<String> observed = applications.stream()
                .filter(app -> grant.identity().startsWith("digest:")
                        ? app.clients().stream().anyMatch(grant::appliesTo)
                        : grant.appliesTo(List.copyOf(app.grantees())))
                .map(Application::name)
                .toList();
        List<String> owners = observed.isEmpty() ? List.of(UNOBSERVED) : observed;
        ancestorsAndSelf(grant.prefix())
                .forEach(path -> applicationsAt(users, path).addAll(owners));
        applicationsAt(usersBelow, grant.prefix()).addAll(owners);
    }

    /** Returns the drafted policy. Adds the draft's notes, warnings and advice to the lists, and includes all their entries as comments. */
    String text(List<String> notes, List<String> warnings, List<String> advice) {
        applications.forEach(this::addApplication);
        if (applications.isEmpty()) {
            warnings.add("The servers have seen no application since their start, so the draft grants nothing.");
        }
        warnings.addAll(ownWarnings);
        advice.addAll(ownAdvice);
        advice.addAll(znodes.unreliableParents(grants));
        List<String> unused = znodes.children(Path.ROOT).stream()
                .filter(znode -> znode.lifetime() != Lifetime.MISSING)
                .map(ZnodeFacts::path)
                .filter(path -> !path.equals(RESERVED) && !users.containsKey(path))
                .map(Path::toString)
                .sorted()
                .toList();
        if (!unused.isEmpty()) {
            notes.add("No observed client uses " + String.join(", ", unused) + ". Idle applications need grants too.");
        }
        if (!notes.isEmpty() || !warnings.isEmpty() || !advice.isEmpty()) {
            lines.add(REMARKS);
        }
        notes.forEach(note -> lines.add("# Note: " + note));
        Stream.concat(warnings.stream(), advice.stream()).forEach(warning -> lines.add("# Warning: " + warning));
        return Stream.concat(
                        keptLines().stream(),
                        lines.stream().map(line -> UNPRINTABLE.matcher(line).replaceAll("?")))
                .collect(Collectors.joining("\n", "", "\nend\n"));
    }

    /** Returns the lines of the current policy, without the outdated notes and warnings of an earlier draft. */
    private List<String> keptLines() {
        List<String> kept = new ArrayList<>();
        boolean isRemark = false;
        for (String line : current.lines()) {
            isRemark = line.equals(REMARKS)
                    || (isRemark && (line.startsWith("# Note: ") || line.startsWith("# Warning: ")));
            if (!isRemark) {
                kept.add(line);
            }
        }
        return kept;
    }

    private void addApplication(Application app) {
        Map<Path, List<Use>> bySubtree = new TreeMap<>();
        Map<Path, List<Use>> shared = new TreeMap<>();
        int start = lines.size();
        for (Use use : uses(app)) {
            Path subtree = ownSubtree(app.name(), use.path);
            if (subtree != null) {
                bySubtree.computeIfAbsent(subtree, first -> new ArrayList<>()).add(use);
            } else if (use.needed) {
                Path top = ancestorsAndSelf(use.path).stream()
                        .filter(shared::containsKey)
                        .findFirst()
                        .orElse(use.path);
                shared.computeIfAbsent(top, first -> new ArrayList<>()).add(use);
            } else if ((use.permissions & Acl.CREATE) != 0 && !znodes.is(use.path, Lifetime.CONTAINER)) {
                lines.add("# This shared ancestor must exist as a persistent znode: " + use.path);
            }
        }
        bySubtree.forEach((subtree, uses) -> addOwnGrant(app, subtree, uses));
        shared.forEach((path, uses) -> addGrant(
                app,
                path,
                permissionsOf(uses),
                uses,
                path.isRoot() ? "covers all znodes" : "other applications use it"));
        lines.subList(start, lines.size()).removeAll(current.lines());
        if (lines.size() > start) {
            lines.addAll(start, List.of("", "# Application " + app.name()));
        }
    }

    private void addOwnGrant(Application app, Path subtree, List<Use> uses) {
        Path prefix = commonPrefix(subtree, uses);
        if (prefix == null) {
            return;
        }
        // The application may have to create these ancestors at its next start.
        while (!prefix.equals(subtree) && !RESERVED.isPrefixOf(prefix) && znodes.hasNoSibling(prefix)) {
            prefix = prefix.parent();
        }
        int permissions = permissionsOf(uses) | Acl.READ;
        if (permissions != Acl.READ) {
            // Hadoop's elector, for example, checks and repairs the ACLs of its znodes whenever it restarts.
            boolean maySetAcls = !started.containsAll(app.clients())
                    || uses.stream().anyMatch(Use::readsAcl)
                    || znodes.anyAtOrBelow(prefix, znode -> !znode.openAcl());
            permissions |= Acl.CREATE | Acl.DELETE | Acl.WRITE | (maySetAcls ? Acl.ADMIN : 0);
        }
        int before = grants.size();
        addGrant(app, prefix, permissions, uses, null);
        if (grants.size() > before && !prefix.equals(subtree)) {
            lines.add(
                    "# Widen this path if the other znodes in " + prefix.parent() + " belong to this application too.");
        } else if (grants.size() > before
                && znodes.is(prefix, Lifetime.EPHEMERAL)
                && !prefix.parent().isRoot()) {
            ownAdvice.add("The ephemeral znodes in " + prefix.parent()
                    + " may get other names at the next start. If their owners are one application, use --app.");
        }
    }

    /** Returns the longest path whose grant would cover all these uses, or null if none of them needs a grant. */
    private static Path commonPrefix(Path subtree, List<Use> uses) {
        Path prefix = null;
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
        }
        return prefix;
    }

    private static int permissionsOf(List<Use> uses) {
        return uses.stream().mapToInt(Use::permissions).reduce(0, (a, b) -> a | b);
    }

    private void addGrant(Application app, Path prefix, int permissions, List<Use> uses, String reasonToCommentOut) {
        // Curator's caches re-create the container that they read if it has been deleted.
        boolean readsContainer = uses.stream().anyMatch(use -> use.needed && znodes.is(use.path, Lifetime.CONTAINER));
        for (String grantee : app.grantees()) {
            if (isAlreadyGranted(app, grantee, uses)) {
                continue;
            }
            Grant grant = new Grant(prefix, grantee, permissions | (readsContainer ? Acl.CREATE : 0));
            String reason = reasonToCommentOut;
            if (UNPRINTABLE.matcher(grant.line()).find() || prefix.toString().endsWith("*")) {
                reason = "a name has an unprintable character (?) or ends with *";
            } else if (RESERVED.isPrefixOf(prefix) && grant.permissions() != Acl.READ) {
                reason = "it can change quotas or the membership";
            } else if (reason == null && applications.stream().anyMatch(other -> shares(other, app, grantee))) {
                reason = "another application has this identity too";
            }
            if (reason == null) {
                grants.add(grant);
                lines.add(grant.line());
            } else {
                lines.add("# " + grant.line() + "  # " + reason);
                ownWarnings.add(
                        "Review the grants that are commented out. If several identities are one application, use --app.");
            }
        }
    }

    private boolean isAlreadyGranted(Application app, String grantee, List<Use> uses) {
        List<List<String>> clients = app.clients().stream()
                .filter(client -> Applications.matches(grantee, client))
                .toList();
        List<Grant> own = current.grants().stream()
                .filter(grant -> grant.appliesTo(List.of(grantee))
                        || (!clients.isEmpty() && clients.stream().allMatch(grant::appliesTo)))
                .toList();
        return !own.isEmpty()
                && uses.stream().filter(Use::needed).allMatch(use -> {
                    int granted = own.stream()
                            .filter(grant -> grant.prefix().isPrefixOf(use.path))
                            .mapToInt(Grant::permissions)
                            .reduce(0, (a, b) -> a | b);
                    return (use.permissions & ~granted) == 0;
                });
    }

    private static boolean shares(Application other, Application app, String grantee) {
        return !other.name().equals(app.name())
                && other.clients().stream().anyMatch(client -> Applications.matches(grantee, client));
    }

    /** Returns the root of the largest subtree that contains the path and that no other application uses, or null. */
    private Path ownSubtree(String app, Path path) {
        return ancestorsAndSelf(path).stream()
                .takeWhile(each -> Set.of(app).containsAll(applicationsAt(usersBelow, each)))
                .filter(each -> Set.of(app).equals(users.get(each)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the application's uses of paths. Skips requests with an invalid path, which fail under any policy. */
    private static List<Use> uses(Application app) {
        List<Row> rows =
                app.rows().stream().filter(row -> Path.of(row.path()).isValid()).toList();
        Set<Path> ancestors = new HashSet<>(Set.of(Path.ROOT));
        for (Row row : rows) {
            Path path = Path.of(row.path());
            ancestors.addAll(ancestorsAndSelf(row.below() || path.isRoot() ? path : path.parent()));
        }
        List<Use> uses = new ArrayList<>();
        for (Row row : rows) {
            Path path = Path.of(row.path());
            boolean needed =
                    row.below() || !ancestors.contains(path) || !ALLOWED_ON_ANCESTORS.containsAll(row.actions());
            int permissions =
                    row.actions().stream().mapToInt(Action::leastGrant).reduce(0, (a, b) -> a | b);
            uses.add(new Use(
                    path, row.below(), permissions, needed, row.actions().contains(Action.GET_ACL)));
        }
        return uses;
    }

    /** Returns the path's ancestors from the top, without the root, and then the path. */
    private static List<Path> ancestorsAndSelf(Path path) {
        List<Path> all = new ArrayList<>();
        for (Path each = path; !each.isRoot(); each = each.parent()) {
            all.add(0, each);
        }
        return all;
    }

    private static Set<String> applicationsAt(Map<Path, Set<String>> names, Path path) {
        return names.computeIfAbsent(path, first -> new TreeSet<>());
    }
}
