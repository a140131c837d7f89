package io.paddock.tests.client.examples;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.common.Acl;

/** A lock that other clients can see but cannot take or delete. */
public final class DefaultAclExample {

    private DefaultAclExample() {}

    public static void main(String[] args) throws Exception {
        try (Client client = Client.builder(args[0])
                        .auth("digest", "billing:secret")
                        .defaultAcl(AccessList.empty()
                                .creator(Acl.ALL)
                                .anyone(Acl.READ)
                                .toList())
                        .open();
                Lock.Held held = new Lock(client, "/billing/lock").acquire()) {
            System.out.println("token " + held.token());
        }
    }
}
