package io.muster.node;

import java.nio.charset.StandardCharsets;

/** The version of this build, as in its pom. Nodes send it to the master, and {@code muster --version} prints it. */
public final class BuildVersion
{
    /** Such as {@code 0.4.0}. The first two numbers name the release. */
    public static final String NAME = "0.6.0-SNAPSHOT";

    /** The first two numbers of the version, such as {@code 0.6}. */
    public static final String RELEASE = NAME.replaceFirst("^(\\d+\\.\\d+).*", "$1");

    private BuildVersion()
    {
    }

    /** Returns the name, padded with zeros. @param length in bytes. */
    public static byte[] bytes(final int length)
    {
        final byte[] padded = new byte[length];
        final byte[] name = NAME.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(name, 0, padded, 0, name.length);
        return padded;
    }
}
