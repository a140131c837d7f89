package io.paddock.client.cli.output;

import io.paddock.common.Stat;
import java.util.LinkedHashMap;

/** A JSON object that needs no record of its own, or that has optional fields. Owned by the thread that builds it. */
public final class Fields extends LinkedHashMap<String, Object> {

    public static Fields of(String name, Object value) {
        return new Fields().and(name, value);
    }

    public Fields and(String name, Object value) {
        put(name, value);
        return this;
    }

    /** Adds the fields of a stat, unless it is null. Zxids and the owner are hexadecimal, and times are in ms since 1970. */
    public Fields andStat(Stat stat) {
        return stat == null
                ? this
                : and("czxid", Hex.number(stat.czxid()))
                        .and("ctime", stat.ctime())
                        .and("mzxid", Hex.number(stat.mzxid()))
                        .and("mtime", stat.mtime())
                        .and("pzxid", Hex.number(stat.pzxid()))
                        .and("cversion", stat.cversion())
                        .and("version", stat.version())
                        .and("aversion", stat.aversion())
                        .and("ephemeralOwner", Hex.number(stat.ephemeralOwner()))
                        .and("dataLength", stat.dataLength())
                        .and("numChildren", stat.numChildren());
    }
}
