package io.muster.codecs.player;

/** The retry rules of messages that have one reply. docs/reference/protocol.md explains them. */
public enum RetryRule
{
    REQUEST, QUERY, CALL, WRITE
}
