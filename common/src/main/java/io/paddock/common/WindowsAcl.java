package io.paddock.common;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;

/** A file attribute that gives a new file its own Windows ACL, instead of the ACL that it would inherit from its directory. */
record WindowsAcl(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {
    /**
     * Returns an ACL that grants access only to this user. A directory's ACL is inheritable, because Windows lets a user open a file without
     * any right to its directory.
     */
    static WindowsAcl onlyFor(UserPrincipal user, boolean directory) {
        return new WindowsAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user)
                .setPermissions(AclEntryPermission.values())
                .setFlags(directory ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                .build()));
    }

    /**
     * Returns the user of this process. {@code user.name} is only a fallback: it lacks the domain, and in a service it may name the
     * computer.
     */
    static UserPrincipal currentUser() throws IOException {
        String name = ProcessHandle.current().info().user().orElse(System.getProperty("user.name"));
        return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
    }

    @Override
    public String name() {
        return "acl:acl";
    }
}
