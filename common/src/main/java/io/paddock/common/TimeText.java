package io.paddock.common;

import java.text.DateFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.Stream;

/**
 * Parses a point in time that a user has entered: either an age such as {@code 15m}, or a time in any format that Paddock prints. Not part
 * of the public API.
 */
public final class TimeText {

    private static final String BACKUP_NAME = "^(\\d{4})(\\d\\d)(\\d\\dT\\d\\d)(\\d\\d)(\\d\\dZ)[a-z]*/?$";

    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .parseLenient()
            .optionalStart()
            .appendOffsetId()
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private TimeText() {}

    /**
     * Returns the time in ms since 1970, or throws {@link IllegalArgumentException} with a message for the user.
     *
     * @param name the name of the option or parameter, for the message
     * @param now the current time; its zone applies if the text has no zone
     * @param exact if true, rejects a local time that a daylight saving change skips or repeats; if false, uses the offset before the
     *     change
     */
    public static long parse(String name, String text, ZonedDateTime now, boolean exact) {
        try {
            TemporalAccessor time = read(withPlainSpaces(text), now);
            if (!(time instanceof LocalDateTime local)) {
                return Instant.from(time).toEpochMilli();
            } else if (!exact || now.getZone().getRules().getValidOffsets(local).size() == 1) {
                return local.atZone(now.getZone()).toInstant().toEpochMilli();
            }
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    name + " is '" + text + "'; expected an age such as 90s, 15m, 2h or 3d, or an"
                            + " unambiguous time such as 2026-12-21T14:30:00. Add Z or +01:00 unless the time is local.",
                    invalid);
        }
        throw new IllegalArgumentException(name + " is '" + text + "', which a clock change in " + now.getZone()
                + " skips or repeats. Add the UTC offset, as in 2026-12-21T14:30:00+01:00.");
    }

    private static TemporalAccessor read(String text, ZonedDateTime now) {
        if (text.matches("\\d{1,6} ?(s|m|min|h|d)")) {
            return now.minus(Duration.parse((text.endsWith("d") ? "P" : "PT") + text.replaceAll(" |in", "")));
        } else if (text.matches("\\d{13}")) { // Any other number is more likely a count of seconds, or a date.
            return Instant.ofEpochMilli(Long.parseLong(text));
        } else if (text.matches("\\d\\d:[\\d:.]+")) {
            LocalTime time = LocalTime.parse(text);
            return now.toLocalDate()
                    .minusDays(time.isAfter(now.toLocalTime()) ? 1 : 0)
                    .atTime(time);
        }
        String iso = text.replaceFirst(BACKUP_NAME, "$1-$2-$3:$4:$5")
                .replace(' ', 'T')
                .replace(',', '.');
        try {
            return ISO.parseBest(iso.contains(":") ? iso : iso + "T00:00", Instant::from, LocalDateTime::from);
        } catch (DateTimeException notIso) {
            return zooKeeperFormats()
                    .flatMap(format -> read(text, format, now.getZone()))
                    .findFirst()
                    .orElseThrow(() -> notIso);
        }
    }

    /**
     * Parses the text in one format. A zone name such as CST is ambiguous: the local zone takes precedence, and otherwise all matching zones
     * must give the same time.
     */
    private static Stream<? extends TemporalAccessor> read(String text, SimpleDateFormat format, ZoneId zone) {
        format.applyPattern(withPlainSpaces(format.toPattern()));
        List<Instant> times = printedAs(text, format, zone).toList();
        if (!format.toPattern().contains("z")) {
            return times.stream().map(time -> LocalDateTime.ofInstant(time, zone));
        } else if (times.isEmpty() && format.parse(text, new ParsePosition(0)) != null) {
            times = ZoneId.getAvailableZoneIds().stream()
                    .flatMap(id -> printedAs(text, format, ZoneId.of(id)))
                    .distinct()
                    .toList();
        }
        return times.size() == 1 ? times.stream() : Stream.empty();
    }

    /**
     * Returns ZooKeeper's time formats. The {@code stat} command, JMX and the snapshot toolkit print the first format. The transaction log
     * toolkit prints the second, and the purge tool prints the third.
     */
    private static Stream<SimpleDateFormat> zooKeeperFormats() {
        return Stream.of(Locale.getDefault(Locale.Category.FORMAT), Locale.US)
                .flatMap(locale -> Stream.of(
                        new SimpleDateFormat("EEE MMM dd HH:mm:ss zzz yyyy", locale),
                        DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.LONG, locale),
                        DateFormat.getDateTimeInstance(DateFormat.MEDIUM, DateFormat.MEDIUM, locale)))
                .map(SimpleDateFormat.class::cast);
    }

    /** Returns the time that a machine in this zone would print as {@code text}, if there is one. */
    private static Stream<Instant> printedAs(String text, DateFormat format, ZoneId zone) {
        format.setTimeZone(TimeZone.getTimeZone(zone));
        Date date = format.parse(text, new ParsePosition(0));
        format.setTimeZone(TimeZone.getTimeZone(zone)); // Parsing may have changed the format's time zone.
        return date != null && format.format(date).equals(text) ? Stream.of(date.toInstant()) : Stream.empty();
    }

    /** Java 20 and later print a narrow space before AM and PM. */
    private static String withPlainSpaces(String text) {
        return text.replace('\u202f', ' ').strip();
    }
}
