package io.muster.game.runner;

import io.muster.game.AttributeSchema;
import io.muster.game.Change;
import io.muster.game.DocumentCollection;
import io.muster.game.GameType;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that a game type respects the limits of {@link GameType}. */
public final class GameTypeValidator
{
    /** The collections that only world nodes use. */
    static final Set<String> MUSTER_COLLECTIONS = Set.of(".friends", ".muster", ".muster.in");

    private GameTypeValidator()
    {
    }

    /** @throws IllegalArgumentException when a type violates its contract; the message names the type and the rule. */
    public static void check(final GameType type)
    {
        final String subject = "game type " + type.getClass().getName();
        require(type.name() != null && type.name().matches("[a-z0-9-]{1,16}"),
            subject + " must have a name of 1 to 16 of a-z 0-9 -");
        require(isWithin(type.ticksPerSecond(), GameType.TICKS_PER_SECOND_MAX),
            subject + " must have 1 to " + GameType.TICKS_PER_SECOND_MAX + " ticks per second");
        require(type.seatsMin() >= 1 && type.seatsMin() <= type.seatsMax() && type.seatsMax() <= GameType.SEATS_MAX,
            subject + " must have 1 to " + GameType.SEATS_MAX + " seats");
        require(type.spectatorsMax() >= 0 && type.spectatorsMax() <= GameType.SPECTATORS_MAX,
            subject + " must allow 0 to " + GameType.SPECTATORS_MAX + " spectators");
        require(isWithin(type.inputBytesMax(), GameType.INPUT_BYTES_MAX),
            subject + " must allow inputs of 1 to " + GameType.INPUT_BYTES_MAX + " bytes");
        require(isWithin(type.startTimeoutMs(), GameType.START_TIMEOUT_MS_MAX),
            subject + " must have a start timeout of 1 to " + GameType.START_TIMEOUT_MS_MAX + " ms");
        require(type.graceSeconds() >= 0 && type.graceSeconds() <= GameType.GRACE_SECONDS_MAX,
            subject + " must have a grace time of 0 to " + GameType.GRACE_SECONDS_MAX + " s");
        checkCollections(type, subject);
        require(type.tradableAssets() != null && type.tradableAssets().stream()
            .allMatch((it) -> it != null && !it.isEmpty() && GameWrite.isShortText(it)),
            subject + " must declare a list of tradable assets whose names have 1 to " + Change.NAME_BYTES_MAX +
            " bytes, and no control character");
        try
        {
            new AttributeSchema(type);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException(subject + ": " + ex.getMessage(), ex);
        }
    }

    private static void checkCollections(final GameType type, final String subject)
    {
        final List<DocumentCollection> collections = type.collections();
        require(collections != null && collections.size() <= GameType.COLLECTIONS_MAX,
            subject + " must declare a list of at most " + GameType.COLLECTIONS_MAX + " collections");
        final Set<String> names = new HashSet<>(MUSTER_COLLECTIONS);
        names.add(DocumentCollection.RATINGS);
        for (final DocumentCollection collection : collections)
        {
            final String name = collection == null ? null : collection.name();
            final String declares = subject + " declares the collection '" + name + "'";
            require(name != null && AttributeSchema.isWord(name), declares + ", which is not 1 to 12 of a-z 0-9 - _ .");
            require(names.add(name), declares + " twice, or the name is reserved");
            require(isWithin(collection.bytesMax(), DocumentCollection.BYTES_MAX),
                declares + ", which must allow documents of 1 to " + DocumentCollection.BYTES_MAX + " bytes");
            require(type.usesStore(), declares + ", so usesStore() must be true");
        }
        final List<String> readOnly = type.readOnlyCollections();
        require(readOnly != null, subject + " must declare a list of read-only collections");
        readOnly.forEach((name) -> require(collections.stream().anyMatch((it) -> it.name().equals(name)),
            subject + " must declare the read-only collection '" + name + "' in collections() too"));
        type.saved().forEach((record) -> require(names.contains(SavedDocuments.collectionOf(record)),
            subject + " must declare the collection of " + record.getSimpleName()));
    }

    private static boolean isWithin(final int value, final int max)
    {
        return value >= 1 && value <= max;
    }

    private static void require(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw new IllegalArgumentException(message);
        }
    }
}
