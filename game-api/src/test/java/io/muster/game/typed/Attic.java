package io.muster.game.typed;

import org.dyn4j.dynamics.Body;
import org.dyn4j.dynamics.BodyFixture;
import org.dyn4j.dynamics.contact.Contact;
import org.dyn4j.dynamics.joint.DistanceJoint;
import org.dyn4j.geometry.Geometry;
import org.dyn4j.geometry.MassType;
import org.dyn4j.geometry.Vector2;
import org.dyn4j.world.ContactCollisionData;
import org.dyn4j.world.PhysicsWorld;
import org.dyn4j.world.World;
import org.dyn4j.world.listener.ContactListenerAdapter;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A game whose test puts any value into its state. */
@Rules(name = "attic", seatsMax = 1)
public final class Attic extends TypedGame<Attic.Things>
{
    static final List<Integer> NORTH = new ArrayList<>(List.of(0, 1));
    static final int[] SOUTH = { 0, -1 };
    static final Cell ORIGIN = new Cell(0, 0);
    static final String TITLE = "attic " + NORTH;
    static final Map<TimeUnit, int[]> STEPS =
        Collections.unmodifiableMap(new EnumMap<>(Map.of(TimeUnit.DAYS, new int[1])));
    static final Comparator<Cell> BY_X = Comparator.comparingInt(Cell::x);

    record Cell(int x, int y)
    {
    }

    static final class Things
    {
        @SeenBy(SeenBy.Audience.NOBODY)
        Object anything;
    }

    /** A class that has only constants of the JDK's types, deep inside each other. */
    static final class FloorPlan
    {
        static final Map<Cell, List<Set<Cell>>> ROOMS = Map.of(new Cell(1, 1), List.of(Set.of(new Cell(2, 2))));
    }

    /** Returns the constants that the game names. */
    static List<Object> named()
    {
        final Set<Cell> room = FloorPlan.ROOMS.get(new Cell(1, 1)).get(0);
        return List.of(NORTH, SOUTH, ORIGIN, TITLE, "a literal", STEPS, STEPS.get(TimeUnit.DAYS), BY_X, room,
            room.iterator().next(), Bestiary.MOBS, PhysicsWorld.EARTH_GRAVITY, BigDecimal.TEN, List.of());
    }

    /** A game whose fields all have slots, and begin as constants. */
    @Rules(name = "compass", seatsMax = 1, rewindTicks = 2)
    public static final class Compass extends TypedGame<Compass.Needle>
    {
        static final class Needle
        {
            @Max(2)
            final List<Integer> home = NORTH;
            @Max(2)
            int[] heading = {};
        }
    }

    /** A game without a constant, whose snapshot needs no objects. */
    @Rules(name = "sign", seatsMax = 1)
    public static final class Sign extends TypedGame<Sign.Board>
    {
        static final class Board
        {
            String text = "";
            Cell at = new Cell(1, 1);
        }
    }

    /** A game with a physics world in its state. */
    @Rules(name = "crates", seatsMax = 1)
    public static final class Crates extends TypedGame<Crates.Depot>
    {
        static final class Crate
        {
            double x;
            double y;
            @SeenBy(SeenBy.Audience.NOBODY)
            Body body;
        }

        /** dyn4j moves its bullets in the order of a HashMap, so their hashes must not be addresses. */
        static final class NumberedBody extends Body
        {
            final int id;

            NumberedBody(final int id)
            {
                this.id = id;
            }

            @Override
            public boolean equals(final Object other)
            {
                return other == this;
            }

            @Override
            public int hashCode()
            {
                return id;
            }
        }

        static final class Depot
        {
            int hits;
            @Max(16)
            final Entities<Crate> crates = new Entities<>();
            @SeenBy(SeenBy.Audience.NOBODY)
            final World<Body> world = new World<>();
        }

        @Override
        protected void start()
        {
            final Body floor = new Body();
            floor.addFixture(Geometry.createRectangle(40, 1));
            floor.setMass(MassType.INFINITE);
            state.world.addBody(floor);
            state.world.addContactListener(new ContactListenerAdapter<Body>()
            {
                @Override
                public void begin(final ContactCollisionData<Body> collision, final Contact contact)
                {
                    state.hits++;
                }
            });
        }

        @Override
        protected void update(final long tick)
        {
            if (tick % 5 == 1)
            {
                drop((int)tick / 5);
            }

            state.world.step(3);
            for (final Entities.Entry<Crate> it : state.crates.entries())
            {
                it.value().x = it.value().body.getWorldCenter().x;
                it.value().y = it.value().body.getWorldCenter().y;
                if (it.id() == tick / 5 - 10)
                {
                    state.world.removeBody(state.crates.remove(it.id()).body);
                }
            }
        }

        private void drop(final int id)
        {
            final Body body = new NumberedBody(id);
            state.crates.put(id, new Crate()).body = body;
            body.addFixture(new BodyFixture(id % 2 == 0 ? Geometry.createCircle(0.5) : Geometry.createSquare(1)));
            body.setMass(MassType.NORMAL);
            body.setBullet(id % 3 == 0);
            body.translate(stage.random().nextInt(200) / 100.0, 3);
            body.setLinearVelocity(0, -8);
            state.world.addBody(body);
            if (id % 4 == 1)
            {
                final Body other = state.crates.get(id - 1).body;
                state.world.addJoint(
                    new DistanceJoint<>(body, other, new Vector2(body.getWorldCenter()), other.getWorldCenter()));
            }
        }
    }
}
