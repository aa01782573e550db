package io.muster.game.samples;

import io.muster.game.Account;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.RehearsalStore;
import io.muster.game.Stage;
import io.muster.game.old.InstanceRules;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.CRC32;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A standby, a saved game or a capture of 0.5 must repeat the steps of the typed samples byte for byte. */
class OldSampleFormsTest
{
    private static final int SEATS = 3;

    private final CRC32 digest = new CRC32();
    private final Mirror mirror = new Mirror();

    /** The same play gives these digests with 92ab0af9. */
    @ParameterizedTest
    @CsvSource({ "realm, 2657893680", "typed-arena, 2427120825" })
    void shouldSendAndSaveTheBytesOfTheLastReleaseUnderItsRules(final String game, final long expected)
    {
        play(game, 7);

        assertEquals(expected, digest.getValue());
    }

    @ParameterizedTest
    @CsvSource({ "realm", "typed-arena" })
    void shouldUseTheGeneratedTypeUnderTheNewestRules(final String game)
    {
        play(game, InstanceRules.NEWEST);

        assertEquals(game.equals("realm") ? new RealmType().shape().text() : new TypedArenaType().shape().text(),
            mirror.shape().text());
    }

    private void play(final String game, final int rules)
    {
        final GameType type = under(rules, game.equals("realm") ? new RealmType() : new TypedArenaType());
        final Rehearsal rehearsal =
            new Rehearsal(type, 1, 8, GameParameters.NONE, new RehearsalStore(), Origin.layer("town"));
        final Random random = new Random(1);
        for (int seat = 0; seat < SEATS; seat++)
        {
            rehearsal.join(seat, new Player(seat + 1, "p" + seat, 0, 0,
                new UnsafeBuffer("Ada".getBytes(StandardCharsets.US_ASCII)), new Account(seat + 7)));
        }
        if (type.spectatorsMax() > 0)
        {
            rehearsal.spectate(0, "eve");
        }
        for (int tick = 0; tick < 150; tick++)
        {
            rehearsal.tick();
            digestStates(rehearsal);
            digest.update(rehearsal.snapshot());
            assertArrayEquals(rehearsal.snapshot(), rehearsal.restored().snapshot());
            rehearsal.input(tick % SEATS, mirror.randomInput(random));
        }
        rehearsal.outputs().forEach((it) -> add(it.payload()));
    }

    private void digestStates(final Rehearsal rehearsal)
    {
        for (int key = GameShape.KEYS_MAX - 1; key >= 0; key--)
        {
            for (int seat = 0; seat < SEATS; seat++)
            {
                add(rehearsal.stateOf(seat, key));
            }
            if (rehearsal.stateOf(0, key) != null)
            {
                mirror.onState(key, rehearsal.stateOf(0, key));
            }
        }
    }

    private void add(final DirectBuffer bytes)
    {
        for (int i = 0; bytes != null && i < bytes.capacity(); i++)
        {
            digest.update(bytes.getByte(i));
        }
    }

    /** A rehearsal has the newest rules, so the games of this type get a stage that names other rules. */
    private static GameType under(final int rules, final GameType type)
    {
        final ClassLoader loader = Game.class.getClassLoader();
        return (GameType)Proxy.newProxyInstance(loader, new Class<?>[]{ GameType.class }, (same, ofType, values) ->
        {
            final Object result = ofType.invoke(type, values);
            return !(result instanceof Game) ? result : Proxy.newProxyInstance(loader, new Class<?>[]{ Game.class },
                (game, method, arguments) -> method.invoke(result,
                method.getName().equals("init") ? new Object[]{ under(rules, (Stage)arguments[0]) } : arguments));
        });
    }

    private static Object under(final int rules, final Stage stage)
    {
        return Proxy.newProxyInstance(Game.class.getClassLoader(), new Class<?>[]{ Stage.class, InstanceRules.class },
            (same, method, arguments) -> method.getName().equals("rules") ? rules : method.invoke(stage, arguments));
    }
}
