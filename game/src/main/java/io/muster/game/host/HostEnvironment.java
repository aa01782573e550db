package io.muster.game.host;

import io.muster.game.journal.Journal;
import io.muster.game.report.HostListener;
import io.muster.node.link.LinkListener;

import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The connections of the game agent and its workers to everything outside them.
 *
 * @param linkOf   creates the link to the master, which notifies the given listener.
 * @param players  the connections to session nodes.
 * @param loader   loads games on a thread that may block.
 * @param journals creates the journal of one worker.
 * @param reports  receives events that an operator must know.
 */
public record HostEnvironment(
    Function<LinkListener, MasterPort> linkOf,
    PlayPort players,
    Executor loader,
    Supplier<Journal> journals,
    HostListener reports)
{
}
