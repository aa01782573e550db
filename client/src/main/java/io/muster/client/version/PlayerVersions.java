package io.muster.client.version;

import io.muster.game.typed.wire.GameShape;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The versions of the games, as one player meets them. A future fails with a {@code CallRefusedException}. */
public interface PlayerVersions
{
    /**
     * Announces the types that the application has of a game. From then on the player gets only seats that fit; other
     * requests and tickets are refused with CLIENT_OUTDATED. The master keeps the last four games. The SDK announces
     * them again after each Welcome and after such a refusal. Before the login, this call waits for the Welcome.
     *
     * @return the version for new instances, or an empty text if there is none. Ask for a seat, or repeat a refused
     *     request, once this has completed. Fails with CLIENT_OUTDATED if the types do not fit that version.
     */
    CompletableFuture<String> announce(String game, GameShape types);

    /** Sets the listener that is called each time announced types turn out not to fit. */
    void listen(Consumer<Outdated> listener);

    /** Returns the hash that is announced for a game at present, for {@code RoomQuery.types}; or 0. */
    long types(String game);

    /**
     * Reads the public part of balance data as JSON. Data that services read is of the current version. Other data is
     * of the version of the player's seat, or else of that for new instances.
     * Fails with VERSION_UNKNOWN if the version has no such data.
     * <p>
     * From then on, a call of a service that reads other contents of this file is refused with CONFIG_CHANGED.
     */
    CompletableFuture<String> config(String game, String name);

    /** Sets the listener that gets the name of each file that has changed since {@link #config} has returned it. */
    void listenToConfig(Consumer<String> listener);
}
