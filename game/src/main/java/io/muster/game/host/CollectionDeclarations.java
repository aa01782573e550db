package io.muster.game.host;

import io.muster.game.DocumentCollection;
import io.muster.game.engine.EngineType;
import io.muster.game.version.Declarations;

import java.util.List;

/** The declarations of all games' collections. They follow the first slot table of each incarnation. */
final class CollectionDeclarations
{
    private List<DocumentCollection> collections;
    private int next;
    private boolean hasStore;

    /** Begins the declarations again, with or without those of the samples. */
    void select(final SampleSwitch samples)
    {
        collections = samples.declarations(EngineType::declaredBy);
        next = 0;
    }

    /** Handles a slot table, which shows that the master knows the command. */
    void onSlotsChanged()
    {
        hasStore = true;
    }

    void linkDown()
    {
        hasStore = false;
        next = 0;
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; hasStore && next < collections.size(); next++)
        {
            if (!master.send(Declarations.collection(collections.get(next))))
            {
                return false;
            }
        }
        return true;
    }
}
