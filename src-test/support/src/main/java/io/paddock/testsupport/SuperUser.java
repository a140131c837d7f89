package io.paddock.testsupport;

/** The super user of tests that run operators' commands, which an open root does not authorize. */
public final class SuperUser {

    /** The value of the {@code Authorization} header, and of {@code ZOO_AUTH}. */
    public static final String AUTH = "digest super:power";

    public static final String KEY = "DigestAuthenticationProvider.superDigest";
    public static final String DIGEST = AclEntry.digest(0, "super", "power").id();

    /** The line for {@code zoo.cfg}. */
    public static final String LINE = KEY + "=" + DIGEST;

    private SuperUser() {}
}
