package io.muster.game.host;

import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A game that saves in {@code leave} and {@code terminate}. A test makes it do anything else in its next tick. */
final class SavingGame implements Game
{
    final List<Player> players = new ArrayList<>();
    final List<String> outcomes = new ArrayList<>();
    final Queue<Consumer<Stage>> actions = new ArrayDeque<>();
    int ticks;

    private Stage stage;

    /** A hundred ticks a second. Records every game that it creates. */
    record Type(String name, boolean requiresAccount, List<SavingGame> created) implements GameType
    {
        @Override
        public int seatsMax()
        {
            return SEATS_MAX;
        }

        @Override
        public int ticksPerSecond()
        {
            return 100;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of("saves", DocumentCollection.BYTES_MAX));
        }

        @Override
        public Game newGame()
        {
            created.add(new SavingGame());
            return created.get(created.size() - 1);
        }
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return !player.name().equals("nobody");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        players.add(player);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        stage.store(player, "saves", "left", "");
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        outcomes.add(outcome.number() + " " + outcome.cause() + " " + outcome.balances());
    }

    @Override
    public void tick(final long tick)
    {
        ticks++;
        while (!actions.isEmpty())
        {
            actions.remove().accept(stage);
        }
    }

    @Override
    public void terminate()
    {
        IntStream.range(0, stage.seatsMax()).mapToObj(stage::player).filter(Objects::nonNull)
            .forEach((player) -> stage.store(player, "saves", "ended", ""));
    }
}
