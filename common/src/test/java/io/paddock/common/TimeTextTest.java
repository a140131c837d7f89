package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.text.DateFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {

    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-21T16:00+01:00[Europe/Berlin]");

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            an age         | 90s                           | 2026-12-21T14:58:30Z
            an age         | 3d                            | 2026-12-18T15:00:00Z
            console        | 15 min                        | 2026-12-21T14:45:00Z
            console        | 2026-12-21 14:30:00.412       | 2026-12-21T13:30:00.412Z
            history        | 2026-12-21T14:30:00.412+02:00 | 2026-12-21T12:30:00.412Z
            session        | 2026-12-21 14:30:00.412Z      | 2026-12-21T14:30:00.412Z
            log            | 2026-12-21 14:30:00,412       | 2026-12-21T13:30:00.412Z
            JSON           | 1797863400412                 | 2026-12-21T14:30:00.412Z
            a date         | 2026-12-21                    | 2026-12-20T23:00:00Z
            short offset   | 2026-12-21T14:30+02           | 2026-12-21T12:30:00Z
            backup         | 20261221T143000Z              | 2026-12-21T14:30:00Z
            backup         | 20261221T143000Zb/            | 2026-12-21T14:30:00Z
            watch          | 14:30:00.412                  | 2026-12-21T13:30:00.412Z
            watch          | 23:30:00.412                  | 2026-12-20T22:30:00.412Z
            stat           | Mon Dec 21 14:30:00 UTC 2026  | 2026-12-21T14:30:00Z
            stat           | Mon Dec 21 14:30:00 JST 2026  | 2026-12-21T05:30:00Z
            stat           | Sun Oct 25 02:30:00 CEST 2026 | 2026-10-25T00:30:00Z
            stat           | Sun Oct 25 02:30:00 CET 2026  | 2026-10-25T01:30:00Z
            log toolkit    | 12/21/26, 2:30:00 PM UTC      | 2026-12-21T14:30:00Z
            log toolkit    | 12/21/26, 2:30:00\u202fPM CET | 2026-12-21T13:30:00Z
            purge          | Dec 21, 2026, 2:30:00 PM      | 2026-12-21T13:30:00Z
            """)
    void readsEveryTimeThatPaddockPrints(String source, String text, Instant time) {
        assertThat(Instant.ofEpochMilli(TimeText.parse("--since", text, NOW, true)))
                .as(source)
                .isEqualTo(time);
    }

    @ParameterizedTest
    @ValueSource(strings = {"de-DE", "en-GB", "ja-JP", "sv-SE", "zh-CN"})
    void readsTheLogToolkitsTimeInTheLocaleAndZoneOfTheMachine(String tag) {
        Locale original = Locale.getDefault(Locale.Category.FORMAT);
        ZonedDateTime now = NOW.withDayOfMonth(3).withZoneSameInstant(ZoneId.of("Asia/Shanghai"));
        try {
            Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(tag));
            DateFormat format = DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.LONG);
            format.setTimeZone(TimeZone.getTimeZone(now.getZone()));
            assertThat(TimeText.parse("--since", format.format(Date.from(now.toInstant())), now, true))
                    .isEqualTo(now.toInstant().toEpochMilli());
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, original);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "yesterday",
                "1797863400",
                "202612211430",
                "20261221143000",
                "2026-02-30",
                "25:00",
                "+999999999-01-01",
                "Mon Dec 21 14:30:00 CST 2026",
                "Tue Dec 21 14:30:00 UTC 2026"
            })
    void refusesWhatIsInvalidOrAmbiguous(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TimeText.parse("--since", text, NOW, false))
                .withMessageStartingWith("--since is '" + text + "'");
    }

    @Test
    void aRepeatedLocalTimeIsTheEarlierOneUnlessItMustBeExact() {
        assertThat(Instant.ofEpochMilli(TimeText.parse("--since", "2026-10-25 02:30", NOW, false)))
                .isEqualTo("2026-10-25T00:30:00Z");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TimeText.parse("--time", "2026-10-25 02:30", NOW, true))
                .withMessageContaining("clock change");
    }

    @Test
    void mutatedTimesFailOnlyWithTheUsersMessage() {
        Random random = new Random(1);
        List<String> times = List.of(
                "15m",
                "14:30:00",
                "2026-12-21 14:30:00,412+01:00",
                "20261221T143000Z",
                "1797863400412",
                "Dec 21, 2026, 2:30:00 PM",
                "12/21/26, 2:30:00 PM CET");
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder(times.get(i % times.size()));
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(3),
                    Character.toString(random.nextInt(128)).repeat(random.nextInt(12)));
            Throwable failure = catchThrowable(() -> TimeText.parse("--since", text.toString(), NOW, true));
            if (failure != null) {
                assertThat(failure).hasMessageStartingWith("--since is '");
            }
        }
    }
}
