package io.paddock.server.doctor.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmFileCheckTest {
    @Test
    void aWindowsPasswordFileMayAllowOnlyItsOwner() {
        UserPrincipal owner = () -> "ann";
        UserPrincipal other = () -> "Administrators";
        AclEntry own = entry(AclEntryType.ALLOW, owner);
        assertThat(JvmFileCheck.allowsOnly(owner, List.of(own, entry(AclEntryType.DENY, other))))
                .isTrue();
        assertThat(JvmFileCheck.allowsOnly(owner, List.of(own, entry(AclEntryType.ALLOW, other))))
                .isFalse();
    }

    private static AclEntry entry(AclEntryType type, UserPrincipal user) {
        return AclEntry.newBuilder()
                .setType(type)
                .setPrincipal(user)
                .setPermissions(AclEntryPermission.READ_DATA)
                .build();
    }
}
