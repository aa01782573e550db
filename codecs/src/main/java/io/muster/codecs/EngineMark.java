package io.muster.codecs;

/** The mark of an engine server in the edition of DescribeGame. */
public final class EngineMark
{
    public static final int BIT = 128;

    private EngineMark()
    {
    }
}
