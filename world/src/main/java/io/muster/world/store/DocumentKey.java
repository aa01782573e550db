package io.muster.world.store;

/** Identifies a document among those of its owner. */
record DocumentKey(long collection, String name)
{
}
