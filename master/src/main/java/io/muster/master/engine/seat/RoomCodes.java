package io.muster.master.engine.seat;

import io.muster.codecs.Capability;
import io.muster.codecs.GuessRecordDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.seat.RoomLimits;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

import java.util.function.LongPredicate;

/**
 * Draws the codes of rooms and parties, and limits how often a user may guess: five wrong codes at once, and one in ten
 * seconds on average. Beyond that rate a right code is refused too, or the limit would hide nothing.
 */
public final class RoomCodes
{
    /** Without 0, 1, i, l and o, which players confuse. */
    private static final String CHARACTERS = "23456789abcdefghjkmnpqrstuvwxyz";
    /** Ids stay exact in a double for 500 million unlisted rooms. */
    private static final int GAP_BITS = 24;
    private static final int GUESS_BURST = 5;
    private static final long GUESS_INTERVAL_MS = 10_000;
    /** Beyond this number of users with wrong codes, the guesses of another user are forgotten. */
    private static final int RECORDS_MAX = 16_384;

    private static final TableDefinition GUESSES =
        new TableDefinition("guesses", GuessRecordDecoder.TEMPLATE_ID, GuessRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .recordBytes(48)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field USER = GUESSES.id("id", GuessRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field UNTIL_MS =
        GUESSES.number("until-ms", GuessRecordDecoder.untilMsEncodingOffset(), Long.BYTES);

    private final StringBuilder text = new StringBuilder(RoomLimits.CODE_LENGTH);
    private final SipHash keyed = new SipHash();
    private final FeatureLevel level;
    private final UserDirectory users;
    private final RoomDirectory rooms;
    private final Table guesses;
    private final LogClock clock;
    private final LongPredicate isOfRoom;

    /** @param directories receives the table of guesses. */
    public RoomCodes(final Directories directories, final LogClock clock)
    {
        level = directories.settings().level();
        users = directories.users();
        rooms = directories.rooms();
        guesses = directories.tables().add(GUESSES);
        this.clock = clock;
        isOfRoom = (code) -> rooms.byCode(code) != InstanceDirectory.NONE;
    }

    /** Returns a code that no room has. */
    long draw(final int creator, final long instanceId)
    {
        return draw(creator, instanceId, isOfRoom);
    }

    /**
     * Returns a code that is not taken. Replicas have no random numbers of their own. So the code derives from the
     * random number that a session node drew for the keys of the creator, which no other player knows.
     * <p>
     * The hash of the levels below 6 can be inverted. A few codes then give that number, and with it the creator's next
     * codes, such as the code that a party gets after a kick.
     *
     * @param salt differs between the codes that one user draws at the same time.
     */
    public long draw(final int creator, final long salt, final LongPredicate isTaken)
    {
        final long secret = users.table().slab().get(creator, UserFields.KEY_GENERATION);
        long random = level.has(Capability.SECRET_RANDOM) ?
            clock.timestampMs() : Hash64.of(secret, clock.timestampMs());
        long code;
        do
        {
            random = level.has(Capability.SECRET_RANDOM) ?
                keyed.of(secret, users.clientId(creator), random, salt) : Hash64.of(random, salt);
            code = codeOf(random >>> 1);
        }
        while (isTaken.test(code));
        return code;
    }

    /** Returns a number of ids to skip, which no player can compute. */
    long drawGap(final int creator, final long salt)
    {
        final long secret = users.table().slab().get(creator, UserFields.KEY_GENERATION);
        return keyed.of(secret, users.clientId(creator), ~clock.timestampMs(), salt) >>> Long.SIZE - GAP_BITS;
    }

    private long codeOf(final long random)
    {
        text.setLength(0);
        for (long rest = random; text.length() < RoomLimits.CODE_LENGTH; rest /= CHARACTERS.length())
        {
            text.append(CHARACTERS.charAt((int)(rest % CHARACTERS.length())));
        }
        return Keyword.of(text);
    }

    /** True unless the user has sent too many wrong codes. */
    public boolean mayGuess(final int user)
    {
        final int slot = guesses.find(users.id(user));
        return slot == Slab.NONE ||
            guesses.slab().get(slot, UNTIL_MS) - clock.nowMs() <= (GUESS_BURST - 1) * GUESS_INTERVAL_MS;
    }

    /** Returns the instance with a code. If there is none, counts a wrong guess of the user and returns NONE. */
    int find(final int user, final long code)
    {
        final int instance = rooms.byCode(code);
        if (instance == InstanceDirectory.NONE)
        {
            countWrongGuess(user);
        }
        return instance;
    }

    /** Counts a wrong code of a user. */
    public void countWrongGuess(final int user)
    {
        final int known = guesses.find(users.id(user));
        final int slot = known == Slab.NONE ? add(users.id(user)) : known;
        guesses.slab().put(
            slot, UNTIL_MS, Math.max(guesses.slab().get(slot, UNTIL_MS), clock.nowMs()) + GUESS_INTERVAL_MS);
    }

    private int add(final long userId)
    {
        if (guesses.slab().isFull())
        {
            guesses.remove((int)(userId % RECORDS_MAX));
        }
        final int slot = guesses.allocate();
        guesses.slab().put(slot, USER, userId);
        guesses.link(slot);
        return slot;
    }

    /** Gives a new user the time up to which an earlier user has used the rate of wrong codes. */
    void restoreGuesses(final int user, final long untilMs)
    {
        if (untilMs > clock.nowMs())
        {
            guesses.slab().put(add(users.id(user)), UNTIL_MS, untilMs);
        }
    }

    /** Forgets the wrong codes of a user. @return the time up to which the user has used their rate, or 0. */
    long removeGuesses(final int user)
    {
        final int slot = guesses.find(users.id(user));
        if (slot == Slab.NONE)
        {
            return 0;
        }

        final long untilMs = guesses.slab().get(slot, UNTIL_MS);
        guesses.remove(slot);
        return untilMs;
    }
}
