package io.muster.client.guild;

import io.muster.client.store.ListedDocument;
import io.muster.client.store.PlayerStore;
import io.muster.client.store.StoredDocument;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildPermission;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The guild of a player, which needs an account.
 * <p>
 * A future completes in {@code Client.poll}, so the polling thread must never wait for it. It fails with a {@link
 * CallRefusedException}. Each change is applied once, also across lost connections; at most eight wait at a time.
 */
public interface PlayerGuild
{
    /** Replaces the listener. */
    void listen(GuildListener newListener);

    /** Returns the guild of the player. After a login it is known once the listener has got it. */
    Optional<Membership> membership();

    /** Founds a guild whose leader is the player. @return its id. */
    CompletableFuture<Long> create(String name, GuildAdmission admission);

    CompletableFuture<Void> rename(String name);

    CompletableFuture<Void> describe(String description, GuildAdmission admission);

    /** Changes a rank, or adds the next lower rank. New members get the lowest rank. */
    CompletableFuture<Void> defineRank(int rank, String name, Set<GuildPermission> rights);

    /** Removes the lowest rank, which must have no members. */
    CompletableFuture<Void> removeRank(int rank);

    CompletableFuture<Void> setRank(long accountId, int rank);

    /** Removes a member of a lower rank. The reason may be empty. */
    CompletableFuture<Void> kick(long accountId, String reason);

    /** Invites an account. An invitation across a block is dropped without an error. */
    CompletableFuture<Void> invite(long accountId);

    CompletableFuture<Void> withdrawInvitation(long accountId);

    CompletableFuture<Void> acceptInvitation(long guildId);

    CompletableFuture<Void> declineInvitation(long guildId);

    /** Applies to a guild. The player joins at once if the guild is open or has invited the player. */
    CompletableFuture<Void> apply(long guildId);

    CompletableFuture<Void> withdrawApplication(long guildId);

    CompletableFuture<Void> acceptApplication(long accountId);

    CompletableFuture<Void> rejectApplication(long accountId);

    /** Makes a member the leader. The player gets rank 1. */
    CompletableFuture<Void> passLead(long accountId);

    /** Leaves the guild. A leader gets a successor, and the last member ends the guild. */
    CompletableFuture<Void> leave();

    /** Ends the guild. Its assets go to the leader. */
    CompletableFuture<Void> disband();

    /** Moves an asset from the player to the guild, once. The future completes when the store has the result. */
    CompletableFuture<Void> deposit(String asset, long amount);

    /** Moves an asset from the guild to the player; see {@link #deposit}. */
    CompletableFuture<Void> withdraw(String asset, long amount);

    /** Reads the guilds whose names begin with a text, in any case. The first cursor is empty. */
    CompletableFuture<GuildPage<ListedGuild>> search(String prefix, String cursor);

    /** Reads any guild with 50 of its members. The first cursor is empty. */
    CompletableFuture<GuildRoster> roster(long guildId, String cursor);

    /** Reads the invitations that the player has. */
    CompletableFuture<List<GuildOffer>> invitations();

    /** Reads the applications that the player has made. */
    CompletableFuture<List<GuildOffer>> applications();

    /** Reads the invitations that the guild has made. */
    CompletableFuture<List<GuildOffer>> invitees();

    /** Reads the applications that the guild has. */
    CompletableFuture<List<GuildOffer>> applicants();

    /** Reads 50 entries of the audit trail, the newest first. The first cursor is empty. */
    CompletableFuture<GuildPage<GuildChange>> audit(String cursor);

    /** Reads the assets of the guild. */
    CompletableFuture<Map<String, Long>> balances();

    /** Reads a document of the guild. The result is empty if there is none. */
    CompletableFuture<Optional<StoredDocument>> read(String name);

    /** Lists the documents of the guild, in the order of their names. */
    CompletableFuture<List<ListedDocument>> documents();

    /** Stores a document of at most 4,096 bytes, as {@link PlayerStore#write} does. @return the new version. */
    CompletableFuture<Long> write(String name, long expectedVersion, byte[] contents);

    CompletableFuture<Void> delete(String name, long expectedVersion);
}
