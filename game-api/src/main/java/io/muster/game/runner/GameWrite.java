package io.muster.game.runner;

import io.muster.game.Change;

import java.util.List;

/**
 * A write of a game: changes of one account that are applied together. Immutable, so a host may keep it.
 *
 * @param number    counts the writes of the instance from 1. The outcome carries it back.
 * @param accountId 0 for a visitor.
 */
public record GameWrite(long number, long accountId, List<Change> changes)
{
}
