package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ZnodeTest {

    @Test
    void aReusedZnodeDoesNotKeepTheArraysThatItHasPacked() {
        Znode znode = new Znode();
        znode.name(new byte[] {'a'}, 0, 1);
        znode.data(new byte[] {1, 2, 3});

        assertThat(znode.pack()).endsWith(1, 2, 3);
        assertThat(znode.nameIn).isNull();
        assertThat(znode.dataIn).isNull();
    }
}
