package io.muster.world.store;

import io.muster.world.link.AgentTasks;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A store whose futures complete on the agent's thread, for features whose state has no locks. */
public record AgentStore(Store store, AgentTasks agent) implements Store
{
    @Override
    public CompletableFuture<WriteOutcome> write(final Write write)
    {
        return agent.adopt(store.write(write));
    }

    @Override
    public CompletableFuture<CommitOutcome> commit(final Commit commit)
    {
        return agent.adopt(store.commit(commit));
    }

    @Override
    public CompletableFuture<List<Long>> dueOwners(final long beforeMs, final int ownersMax)
    {
        return agent.adopt(store.dueOwners(beforeMs, ownersMax));
    }

    @Override
    public CompletableFuture<OwnerState> read(final Read read)
    {
        return agent.adopt(store.read(read));
    }

    @Override
    public CompletableFuture<List<LedgerEntry>> ledger(final long owner, final long beforeEntry, final int entriesMax)
    {
        return agent.adopt(store.ledger(owner, beforeEntry, entriesMax));
    }

    @Override
    public CompletableFuture<ListOutcome> append(
        final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        return agent.adopt(store.append(list, retention, entries));
    }

    @Override
    public CompletableFuture<ListPage> page(final ListKey list, final ListRange range)
    {
        return agent.adopt(store.page(list, range));
    }

    @Override
    public CompletableFuture<ListPage> find(final ListKey list, final long id)
    {
        return agent.adopt(store.find(list, id));
    }

    @Override
    public CompletableFuture<ListOutcome> replace(final ListKey list, final long number, final byte[] contents)
    {
        return agent.adopt(store.replace(list, number, contents));
    }

    @Override
    public CompletableFuture<ListOutcome> markSeen(final ListKey list, final long number)
    {
        return agent.adopt(store.markSeen(list, number));
    }

    @Override
    public CompletableFuture<Void> erase(final long owner)
    {
        return agent.adopt(store.erase(owner));
    }

    @Override
    public void close()
    {
        store.close();
    }
}
