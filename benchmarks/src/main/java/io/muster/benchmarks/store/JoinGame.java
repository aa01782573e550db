package io.muster.benchmarks.store;

import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;

import java.util.List;

/** A game that only accepts joins, as two types: one loads the documents of an account, and one uses no store. */
public final class JoinGame implements Game
{
    static final String PLAIN = "join-plain";
    static final String LOADING = "join-loading";
    static final String COLLECTION = "bench";
    static final int LOADED_BYTES = 64 << 10;
    static final int SEATS = 200;

    private final int expectedBytes;

    /** The type without the store. */
    public static class PlainType implements GameType
    {
        @Override
        public String name()
        {
            return PLAIN;
        }

        /** A short tick, so that the wait for the next tick does not hide the load. */
        @Override
        public int ticksPerSecond()
        {
            return TICKS_PER_SECOND_MAX;
        }

        @Override
        public int seatsMax()
        {
            return SEATS;
        }

        @Override
        public Game newGame()
        {
            return new JoinGame(collections().isEmpty() ? 0 : LOADED_BYTES);
        }
    }

    /** The type that declares a collection. */
    public static final class LoadingType extends PlainType
    {
        @Override
        public String name()
        {
            return LOADING;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of(COLLECTION, LOADED_BYTES));
        }
    }

    private JoinGame(final int expectedBytes)
    {
        this.expectedBytes = expectedBytes;
    }

    @Override
    public void init(final Stage stage)
    {
    }

    /** Declines an account whose documents have not arrived, so that such a join cannot pass for a fast one. */
    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return player.account().id() == 0 ||
            player.account().documents(COLLECTION).stream().mapToInt((it) -> it.contents().capacity()).sum() ==
            expectedBytes;
    }
}
