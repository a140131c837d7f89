package io.paddock.simulation;

import io.paddock.common.Path;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.simulation.CommittedHistory.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What Keeper's lists and a paged listing return at one zxid, by the committed history. */
final class Listings {

    /** The cursor is (-1, -1) after the last page. */
    record Page(List<String> names, long nextCzxid, int nextOffset) {}

    private final CommittedHistory history;
    private final long zxid;

    Listings(CommittedHistory history, long zxid) {
        this.history = history;
        this.zxid = zxid;
    }

    /** Sorted names. */
    List<String> filtered(FilteredList list) {
        return history.children(list.path(), zxid).stream()
                .filter(name -> list.kind() == FilteredList.ALL
                        || (child(list.path(), name).owner() != 0) == (list.kind() == FilteredList.EPHEMERAL))
                .toList();
    }

    /** Level by level. */
    List<Path> descendants(Path root) {
        List<Path> paths = new ArrayList<>(List.of(root));
        for (int i = 0; i < paths.size(); i++) {
            Path parent = paths.get(i);
            history.children(parent, zxid).forEach(name -> paths.add(parent.child(name)));
        }
        return paths.subList(1, paths.size());
    }

    Page page(GetChildrenPage request) {
        TreeMap<Long, List<String>> byCzxid = new TreeMap<>();
        for (String name : history.children(request.path(), zxid)) {
            byCzxid.computeIfAbsent(child(request.path(), name).czxid(), czxid -> new ArrayList<>())
                    .add(name);
        }
        List<String> names = new ArrayList<>();
        for (Map.Entry<Long, List<String>> siblings :
                byCzxid.tailMap(request.minCzxid()).entrySet()) {
            int first = siblings.getKey() == request.minCzxid() ? request.czxidOffset() : 0;
            for (int offset = first; offset < siblings.getValue().size(); offset++) {
                if (names.size() == request.maxReturned()) {
                    return new Page(names, siblings.getKey(), offset);
                }
                names.add(siblings.getValue().get(offset));
            }
        }
        return new Page(names, -1, -1);
    }

    private Znode child(Path parent, String name) {
        return history.znode(parent.child(name), zxid);
    }
}
