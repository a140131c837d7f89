package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReportConfirmationTest {

    @Test
    void expiriesThatFollowEachOtherDelayAConfirmationByOneCommit() {
        ReportConfirmation confirmation = new ReportConfirmation();

        confirmation.update(100, 5, 4);
        assertThat(confirmation.confirmedMs()).isEqualTo(SessionReports.NEVER);
        confirmation.update(200, 9, 5);
        assertThat(confirmation.confirmedMs()).isEqualTo(100);
        confirmation.update(300, 9, 9);
        assertThat(confirmation.confirmedMs()).isEqualTo(300);
    }
}
