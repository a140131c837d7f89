package io.paddock.testsupport.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Each test reports what a session would see of a server with one planted fault. */
class WriteCheckerTest {

    private static final String HOME = "/app/home";
    private static final Call GET = new Call.Get(HOME);
    private static final Call APPEND = new Call.Create(HOME + "/n", "", false, true);

    private final WriteChecker checker = WriteChecker.below(HOME);

    @Test
    void aLostWriteIsCaught() {
        checker.committed(set("a"), Result.written(1), 1);
        checker.committed(create("/new"), Result.created("/new"), 2);

        expectCaught(GET, Result.read("", 0));
        expectCaught(set("b"), Result.written(1));
        expectCaught(new Call.Get("/new"), Result.failed(Result.NO_NODE));
        checker.answered(GET, Result.read("a", 1));
    }

    @Test
    void aDoubledWriteIsCaught() {
        checker.committed(set("a"), Result.written(1), 1);
        checker.committed(APPEND, Result.created(HOME + "/n0000000000"), 2);

        expectCaught(GET, Result.read("a", 2));
        expectCaught(APPEND, Result.created(HOME + "/n0000000002"));
        expectCaught(create("/new"), Result.failed(Result.NODE_EXISTS));
        checker.committed(APPEND, Result.created(HOME + "/n0000000001"), 3);
    }

    @Test
    void reorderedWritesToOneZnodeAreCaught() {
        expectCaught(set("a"), Result.written(2));

        checker.committed(set("a"), Result.written(1), 1);
        checker.committed(set("b"), Result.written(2), 2);
        expectCaught(GET, Result.read("a", 2));
    }

    @Test
    void reorderedWritesToDifferentZnodesAreCaught() {
        checker.committed(create("/first"), Result.created("/first"), 8);

        assertThatThrownBy(() -> checker.committed(create("/second"), Result.created("/second"), 7))
                .hasMessageContainingAll("/second", "0x7", "0x8");
    }

    @Test
    void anUnansweredWriteMayTakeEffectLateButOnlyOnceAndForGood() {
        checker.unanswered(set("a"));
        checker.answered(GET, Result.read("", 0));
        checker.committed(set("b"), Result.written(1), 1);
        checker.answered(GET, Result.read("a", 2));

        expectCaught(GET, Result.read("a", 3));
        expectCaught(GET, Result.read("b", 1));
    }

    @Test
    void aRefusedRetryProvesThatAnEarlierAttemptSucceeded() {
        for (int attempt = 0; attempt < 50; attempt++) {
            checker.unanswered(create("/new"));
        }
        checker.answered(create("/new"), Result.failed(Result.NODE_EXISTS));

        expectCaught(new Call.Get("/new"), Result.failed(Result.NO_NODE));
    }

    private void expectCaught(Call call, Result result) {
        assertThatThrownBy(() -> checker.answered(call, result))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(call + " returned " + result);
    }

    private static Call set(String value) {
        return new Call.SetData(HOME, value, -1);
    }

    private static Call create(String path) {
        return new Call.Create(path, "", false, false);
    }
}
