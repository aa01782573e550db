package io.muster.master.engine.model;

/** The common fields of a user's request, as its session node forwards it. */
record PlainRequest(long userId, long requestSeq, long ackedEventSeq, int version)
{
}
