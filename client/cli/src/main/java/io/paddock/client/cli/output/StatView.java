package io.paddock.client.cli.output;

import io.paddock.common.Stat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The stat of a znode: eleven lines, with dates in English and in the time zone of the client (specification, cli 7.1).
 *
 * @param path for JSON; may be null where a result names it already
 */
public record StatView(String path, Stat stat) implements View {

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.ENGLISH);

    @Override
    public String text(Style style) {
        return "cZxid = " + Hex.number(stat.czxid())
                + "\nctime = " + date(stat.ctime())
                + "\nmZxid = " + Hex.number(stat.mzxid())
                + "\nmtime = " + date(stat.mtime())
                + "\npZxid = " + Hex.number(stat.pzxid())
                + "\ncversion = " + stat.cversion()
                + "\ndataVersion = " + stat.version()
                + "\naclVersion = " + stat.aversion()
                + "\nephemeralOwner = " + Hex.number(stat.ephemeralOwner())
                + "\ndataLength = " + stat.dataLength()
                + "\nnumChildren = " + stat.numChildren()
                + "\n";
    }

    @Override
    public Object json() {
        return (path == null ? new Fields() : Fields.of("path", path)).andStat(stat);
    }

    private static String date(long ms) {
        return DATE.format(Instant.ofEpochMilli(ms).atZone(ZoneId.systemDefault()));
    }
}
