package io.muster.failover;

import io.muster.codecs.RefusalCode;
import io.muster.game.Change;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.MessageConverter;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The game API must not depend on the world node, so its store has its own rules. They must give the same outcomes. */
class RehearsalRulesTest implements GameType, Game
{
    private static final long OWNER = 7;

    private final Random random = new Random(1);
    private final List<WriteOutcome> outcomes = new ArrayList<>();
    private Stage stage;

    @Test
    void shouldGiveTheOutcomesOfTheRealStore()
    {
        final Rehearsal rehearsal = new Rehearsal(this, 1);
        final Set<RefusalCode> codes = EnumSet.noneOf(RefusalCode.class);
        rehearsal.join(0, "ann", OWNER);
        try (MemoryStore real = new MemoryStore(() -> 1))
        {
            for (int number = 1; number <= 1_000; number++)
            {
                final List<Change> changes = Stream.generate(this::anyChange).limit(1 + random.nextInt(3)).toList();
                stage.write(stage.player(0), changes.toArray(Change[]::new));
                rehearsal.tick();
                final io.muster.world.store.WriteOutcome stored = real.write(new Write(
                    OWNER, 1, number, 0, 0, false, changes.stream().map(RehearsalRulesTest::convert).toList())).join();

                assertEquals(
                    new WriteOutcome(number, OWNER, MessageConverter.cause(stored.code()), stored.version(),
                        stored.balances()),
                    outcomes.get(number - 1), changes::toString);
                codes.add(stored.code());
            }
        }
        assertEquals(Set.of(RefusalCode.NONE, RefusalCode.VERSION_CONFLICT, RefusalCode.BALANCE_TOO_LOW,
            RefusalCode.BALANCE_TOO_HIGH, RefusalCode.OWNER_FULL), codes);
    }

    private Change anyChange()
    {
        final String name = "n" + random.nextInt(30);
        final long amount = random.nextInt(10) == 0 ? Change.AMOUNT_MAX : 1 + random.nextInt(5);
        final long version = random.nextInt(3) > 0 ? Change.ANY_VERSION : random.nextInt(2);
        return switch (random.nextInt(6))
        {
            case 0 -> Change.grant(name, amount, "");
            case 1 -> Change.spend(name, amount, "");
            case 2 -> Change.delete("saves", name).ifVersion(version);
            default -> Change.store("saves", name, "x".repeat(39_000 + random.nextInt(500))).ifVersion(version);
        };
    }

    private static io.muster.world.store.Change convert(final Change change)
    {
        final byte[] contents = new byte[change.contents().capacity()];
        change.contents().getBytes(0, contents);
        return new io.muster.world.store.Change(MessageConverter.kindOf(change), MessageConverter.collectionOf(change),
            change.name(), change.expectedVersion(), change.delta(), contents);
    }

    @Override
    public String name()
    {
        return "rules";
    }

    @Override
    public int seatsMax()
    {
        return 1;
    }

    @Override
    public List<DocumentCollection> collections()
    {
        return List.of(DocumentCollection.of("saves", DocumentCollection.BYTES_MAX));
    }

    @Override
    public Game newGame()
    {
        return this;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        outcomes.add(outcome);
    }
}
