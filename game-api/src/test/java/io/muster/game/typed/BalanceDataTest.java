package io.muster.game.typed;

import io.muster.game.Config;
import io.muster.game.Rehearsal;
import io.muster.game.runner.ConfigFiles;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

class BalanceDataTest
{
    @Rules(name = "smith", seatsMax = 1)
    static final class Smith extends TypedGame<Smith.Forge>
    {
        @Config
        record Weapons(@Config.Public List<Weapon> all, Map<String, Integer> ores)
        {
        }

        record Weapon(String name, int damage)
        {
        }

        static final class Forge
        {
            Weapon best;

            @SeenBy(SeenBy.Audience.NOBODY)
            Map<String, Integer> ores;
        }

        @Override
        protected void update(final long tick)
        {
            state.best = stage.config(Weapons.class).all().get(1);
            state.ores = stage.config(Weapons.class).ores();
        }
    }

    @Rules(name = "squire", seatsMax = 1)
    static final class Squire extends TypedGame<Squire.Belt>
    {
        static final class Belt
        {
            Smith.Weapon weapon = new Smith.Weapon("fist", 1);
        }

        static List<Class<?>> configs()
        {
            return List.of(Smith.Weapons.class);
        }

        @Override
        protected void update(final long tick)
        {
            state.weapon = stage.config(Smith.Weapons.class).all().get(1);
        }
    }

    @Test
    void shouldDeclareTheRecordsOfAGame()
    {
        assertEquals(List.of(Smith.Weapons.class), new SquireType().configs());
        assertEquals(Map.of("weapons", "{\"all\":[{\"name\":\"club\",\"damage\":2},{\"name\":\"axe\",\"damage\":7}]}"),
            ConfigFiles.check(new SmithType()));
    }

    @Test
    void shouldKeepPartsOfTheDataInTheStateThroughASnapshot()
    {
        final Rehearsal smith = new Rehearsal(new SmithType(), 1);
        final Rehearsal squire = new Rehearsal(new SquireType(), 1);
        final Smith.Weapons weapons = smith.config(Smith.Weapons.class);
        smith.tick();
        squire.tick();

        assertSame(weapons.all().get(1), ((Smith)smith.restored().game()).state.best);
        assertSame(weapons.ores(), ((Smith)smith.restored().game()).state.ores);
        assertSame(weapons.all().get(1), ((Squire)squire.restored().game()).state.weapon);
        assertArrayEquals(smith.snapshot(), smith.restored().snapshot());
    }
}
