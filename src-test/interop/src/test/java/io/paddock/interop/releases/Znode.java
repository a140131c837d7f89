package io.paddock.interop.releases;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SequenceWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** A znode as ZooKeeper's client reads it. The data is hexadecimal, or null for a znode without data. */
record Znode(String path, String data, List<String> acl, Stat stat) {

    private static final ObjectMapper JSON = new ObjectMapper();

    Znode withoutStat() {
        return new Znode(path, data, acl, null);
    }

    int version() {
        return stat.getVersion();
    }

    /** Reads the tree after a sync, parents first. Omits the member list, whose ports differ in each run. */
    static List<Znode> readTree(ZooKeeper client) throws KeeperException, InterruptedException {
        client.sync("/");
        List<Znode> tree = new ArrayList<>();
        addSubtree(client, "/", tree);
        return tree;
    }

    private static void addSubtree(ZooKeeper client, String path, List<Znode> tree)
            throws KeeperException, InterruptedException {
        if (path.equals(ZooDefs.CONFIG_NODE)) {
            return;
        }
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        List<String> acl = client.getACL(path, null).stream()
                .map(entry -> entry.getId().getScheme() + ":" + entry.getId().getId() + ":" + entry.getPerms())
                .toList();
        tree.add(new Znode(path, data == null ? null : HexFormat.of().formatHex(data), acl, stat));
        for (String child : client.getChildren(path, false).stream().sorted().toList()) {
            addSubtree(client, path.equals("/") ? "/" + child : path + "/" + child, tree);
        }
    }

    static void save(List<Znode> tree, Path file) throws IOException {
        try (SequenceWriter out = JSON.writer().withRootValueSeparator("\n").writeValues(file.toFile())) {
            out.writeAll(tree);
        }
    }

    static List<Znode> load(Path file) throws IOException {
        return JSON.readerFor(Znode.class).<Znode>readValues(file.toFile()).readAll();
    }
}
