package com.example;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.common.Stat;

public class Ledger {

    public static void main(String[] args) throws InterruptedException {
        try (Client client = Client.open(args[0]);
                Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
            Stat stat = client.blocking().getData("/locks/ledger").stat();
            System.out.println("held: " + held.isHeld() + ", contenders: " + stat.numChildren());
        }
    }
}
