package io.muster.game.host;

import io.muster.game.engine.EngineServers;
import io.muster.game.journal.Journal;
import io.muster.game.report.HostListener;
import io.muster.game.saved.SaveChannel;
import io.muster.game.store.StoreChannel;
import io.muster.game.stream.EventSender;
import io.muster.node.link.LinkListener;

import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The connections of the game agent and its workers to everything outside them.
 *
 * @param linkOf   creates the link to the master, which notifies the given listener.
 * @param players  the connections to session nodes.
 * @param loader   loads games on a thread that may block.
 * @param journals creates the journal of one worker.
 * @param store    the connection to the spool's thread.
 * @param saves    the connection to the saving thread.
 * @param events   the sender of the events that games record.
 * @param secrets  draws the keys of instances, on the threads of all workers. Predictable only in tests.
 * @param reports  receives events that an operator must know.
 * @param engines  the servers of games that run in an engine.
 */
public record HostEnvironment(
    Function<LinkListener, MasterPort> linkOf,
    PlayPort players,
    Executor loader,
    Supplier<Journal> journals,
    StoreChannel store,
    SaveChannel saves,
    EventSender events,
    RandomGenerator secrets,
    HostListener reports,
    EngineServers engines)
{
    private static final int EVENT_RING_BYTES = 64 << 10;

    /** Creates the environment of a host without a store, which saves no games. */
    public HostEnvironment(
        final Function<LinkListener, MasterPort> linkOf,
        final PlayPort players,
        final Executor loader,
        final Supplier<Journal> journals,
        final RandomGenerator secrets,
        final HostListener reports)
    {
        this(linkOf, players, loader, journals, new StoreChannel(), new SaveChannel(),
            new EventSender(0, EVENT_RING_BYTES, () -> 0), secrets, reports, EngineServers.none(0));
    }
}
