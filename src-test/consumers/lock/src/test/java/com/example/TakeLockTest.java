package com.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestEnsemble;
import org.junit.jupiter.api.Test;

@PaddockTest
class TakeLockTest {

    @Test
    void aClientOfAnEnsembleTakesALock(TestEnsemble ensemble) throws Exception {
        try (Client client = Client.open(ensemble.connectString());
                Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
            assertTrue(held.isHeld());
        }
    }
}
