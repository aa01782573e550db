package io.muster.game;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class RehearsalBalancesTest
{
    private static final long ANN = 7;

    private final Rehearsal rehearsal = new Rehearsal(new PurseType(List.of("gems")), 1);
    private final Purse game = (Purse)rehearsal.game();

    @Test
    void shouldPassChangesAndOutcomesInTheirOrderAndKeepTheLoadedAccount()
    {
        rehearsal.store().preset(ANN, Change.grant("gems", 1, "before"));
        rehearsal.join(1, "ann", ANN);
        rehearsal.store().preset(ANN, Change.grant("gems", 500, "gift"));
        game.stage.grant(game.stage.player(1), "gems", 2, "own");
        rehearsal.store().preset(ANN, Change.spend("gems", 3, "deposit"));

        rehearsal.tick();

        assertEquals(List.of("1: 500 to 501, gift", "written 503", "1: -3 to 500, deposit"), game.calls);
        assertEquals(1, game.stage.player(1).account().balance("gems"));
    }

    @Test
    void shouldPassTheLateWriteOfAnEarlierGame()
    {
        rehearsal.join(0, "ann", ANN);
        final Player ann = game.stage.player(0);
        rehearsal.leave(0);
        final Rehearsal next = new Rehearsal(new PurseType(List.of()), 1, rehearsal.store());
        next.join(0, "ann", ANN);

        game.stage.grant(ann, "gems", 2, "prize");
        next.tick();

        assertEquals(List.of("0: 2 to 2, prize"), ((Purse)next.game()).calls);
    }

    @Test
    void shouldNotPassAChangeToTheNextPlayerOfTheSeat()
    {
        rehearsal.join(0, "ann", ANN);
        rehearsal.store().preset(ANN, Change.grant("gems", 500, "gift"));
        rehearsal.leave(0);
        rehearsal.join(0, "bob", ANN + 1);

        rehearsal.tick();

        assertEquals(List.of(), game.calls);
    }

    @Test
    void shouldRefuseATradableAssetWithoutAName()
    {
        assertThrows(IllegalArgumentException.class, () -> new Rehearsal(new PurseType(List.of("")), 1));
    }

    private record PurseType(String name, int seatsMax, boolean usesStore, List<String> tradableAssets)
        implements GameType
    {
        PurseType(final List<String> tradableAssets)
        {
            this("purse", 2, true, tradableAssets);
        }

        @Override
        public Game newGame()
        {
            return new Purse();
        }
    }

    private static final class Purse implements Game
    {
        private final List<String> calls = new ArrayList<>();
        private Stage stage;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            calls.add("written " + outcome.balance("gems"));
        }

        @Override
        public void balanceChanged(final int seat, final BalanceChange change)
        {
            calls.add(seat + ": " + change.delta() + " to " + change.balance() + ", " + change.reason());
        }
    }
}
