package io.paddock.faults.workload;

import io.paddock.testsupport.NodeStat;
import io.paddock.testsupport.TreeDump.Znode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a server shows of a branch: data and stat of every znode. */
record Seen(Map<String, Znode> nodes) {

    /**
     * The first difference from what the branch should be, or null.
     *
     * @param acknowledgedZxid what no reply told must have a later zxid than all that was told
     */
    String differenceFrom(Branch branch, long acknowledgedZxid) {
        if (!nodes.keySet().equals(branch.nodes.keySet())) {
            return "there is " + without(nodes, branch.nodes) + ", there is not " + without(branch.nodes, nodes);
        }
        for (Map.Entry<String, Znode> entry : nodes.entrySet()) {
            Branch.Node expected = branch.nodes.get(entry.getKey());
            if (!matches(entry.getValue(), expected, acknowledgedZxid)) {
                return entry.getKey() + " is " + entry.getValue().stat() + ", expected " + expected;
            }
        }
        return null;
    }

    private static List<String> without(Map<String, ?> these, Map<String, ?> those) {
        return these.keySet().stream().filter(path -> !those.containsKey(path)).toList();
    }

    private static boolean matches(Znode seen, Branch.Node expected, long acknowledgedZxid) {
        NodeStat stat = seen.stat();
        return Arrays.equals(seen.bytes(), expected.data)
                && stat.dataLength() == expected.data.length
                && stat.version() == expected.version
                && stat.cversion() == 2 * expected.created - expected.children
                && stat.numChildren() == expected.children
                && stat.aversion() == 0
                && stat.ephemeralOwner() == expected.owner
                && isZxid(stat.czxid(), expected.czxid, acknowledgedZxid)
                && isZxid(stat.mzxid(), expected.mzxid, acknowledgedZxid)
                && isZxid(stat.pzxid(), expected.pzxid, acknowledgedZxid);
    }

    private static boolean isZxid(long seen, long expected, long acknowledgedZxid) {
        return expected == Branch.UNKNOWN ? seen > acknowledgedZxid : seen == expected;
    }

    /** The branch with the zxids that no reply had told. */
    Branch fillIn(Branch branch) {
        Branch filled = new Branch(branch.root);
        branch.nodes.forEach((path, node) -> {
            NodeStat stat = Objects.requireNonNull(nodes.get(path)).stat();
            Branch.Node known = new Branch.Node(node.data, node.owner, stat.czxid());
            known.mzxid = stat.mzxid();
            known.pzxid = stat.pzxid();
            known.version = node.version;
            known.created = node.created;
            known.children = node.children;
            filled.nodes.put(path, known);
        });
        return filled;
    }
}
