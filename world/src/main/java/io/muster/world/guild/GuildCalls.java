package io.muster.world.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeKind;
import io.muster.codecs.DocumentWrittenEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAuditReadEncoder;
import io.muster.codecs.GuildChangedEncoder;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListGuildDocumentsDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReadGuildAuditDecoder;
import io.muster.codecs.ReadGuildBalancesDecoder;
import io.muster.codecs.ReadGuildDocumentDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteGuildDocumentDecoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.world.document.PlayerReads;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Handles the calls of members about the documents, the assets and the audit trail of their guild. */
public record GuildCalls(Store store, Outbox outbox, PlayerReads reads)
{
    /** The collection of the documents of a guild. */
    public static final long COLLECTION = Keyword.of("guild");

    private static final int PAGE_ENTRIES = 50;

    public void on(final Caller caller, final ReadGuildDocumentDecoder call)
    {
        final String name = call.name();
        read(caller, call.guildId(), Set.of(COLLECTION), (state) -> state.documents().stream()
            .filter((document) -> document.name().equals(name)).findFirst()
            .ifPresentOrElse(
                (document) -> reads.replyWithPart(caller, document, 0),
                () -> outbox.refuse(caller, RefusalCode.DOCUMENT_UNKNOWN)));
    }

    public void on(final Caller caller, final ListGuildDocumentsDecoder call)
    {
        final String afterName = call.afterName();
        read(caller, call.guildId(), Set.of(COLLECTION), (state) -> reads.replyWithPage(
            caller, state.documents().stream().filter((it) -> it.name().compareTo(afterName) > 0).toList()));
    }

    public void on(final Caller caller, final ReadGuildBalancesDecoder call)
    {
        read(caller, call.guildId(), Set.of(), (state) -> reads.replyWithBalances(caller, state));
    }

    private void read(final Caller caller, final long guildId, final Set<Long> wanted, final Consumer<OwnerState> reply)
    {
        reads.read(caller, isMember(caller, guildId) ? RefusalCode.NONE : RefusalCode.GUILD_REQUIRED,
            Owners.ofGuild(guildId), wanted, reply);
    }

    /** A write whose result or audit entry is unknown gets no reply, so that the player repeats it. */
    public void on(final Caller caller, final WriteGuildDocumentDecoder call)
    {
        if (!admit(caller, call.guildId(), GuildPermission.WRITE_DOCUMENTS) ||
            call.isDeleted() != BooleanType.TRUE && outbox.refuseMuted(caller, caller.guildMutedUntilMs()))
        {
            return;
        }
        final String name = call.name();
        final byte[] contents = new byte[call.contentsLength()];
        call.getContents(contents, 0, contents.length);
        final Change change = call.isDeleted() == BooleanType.TRUE ?
            Change.delete(COLLECTION, name, call.expectedVersion()) :
            Change.put(COLLECTION, name, call.expectedVersion(), contents);
        final Write write = new Write(Owners.ofGuild(caller.guildId()), Writers.ofPlayer(call.writer()),
            call.number(), 0, 0, false, List.of(change));
        store.write(write).thenAccept((outcome) ->
        {
            if (outcome.isApplied())
            {
                audit(caller, write, Math.max(0, outcome.version()));
            }
            else if (outcome.result() != WriteResult.UNKNOWN)
            {
                outbox.refuse(caller, outcome.code());
            }
        });
    }

    private void audit(final Caller caller, final Write write, final long version)
    {
        final Change change = write.changes().get(0);
        final ExpandableArrayBuffer entry = new ExpandableArrayBuffer();
        final int length = new GuildChangedEncoder().wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder())
            .guildId(caller.guildId()).actorId(caller.accountId()).text(change.name())
            .action(change.kind() == ChangeKind.PUT ? GuildAction.WRITE_DOCUMENT : GuildAction.DELETE_DOCUMENT).limit();
        final long id = TextHash.mix(write.writer()) + write.number();
        store.append(GuildFeed.auditOf(caller.guildId()), GuildFeed.AUDIT_RETENTION,
            List.of(new NewEntry(id, Arrays.copyOf(entry.byteArray(), length)))).thenAccept((outcome) ->
            {
                if (outcome.code() != RefusalCode.STORE_AWAY)
                {
                    outbox.reply(caller, (buffer, header) -> new DocumentWrittenEncoder()
                        .wrapAndApplyHeader(buffer, 0, header).callId(caller.callId()).version(version).limit());
                }
            });
    }

    public void on(final Caller caller, final ReadGuildAuditDecoder call)
    {
        if (admit(caller, call.guildId(), GuildPermission.READ_AUDIT))
        {
            final long before = call.beforeNumber() == 0 ? Long.MAX_VALUE : call.beforeNumber();
            store.page(GuildFeed.auditOf(call.guildId()), ListRange.before(before, PAGE_ENTRIES))
                .thenAccept((page) -> reply(caller, page));
        }
    }

    private void reply(final Caller caller, final ListPage page)
    {
        if (page.code() != RefusalCode.NONE)
        {
            outbox.refuse(caller, page.code());
            return;
        }
        final List<ListEntry> entries = page.entries();
        outbox.reply(caller, (buffer, header) ->
        {
            final GuildAuditReadEncoder reply = new GuildAuditReadEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(caller.callId())
                .beforeNumber(entries.size() < PAGE_ENTRIES ? 0 : entries.get(PAGE_ENTRIES - 1).number());
            final GuildAuditReadEncoder.EntriesEncoder group = reply.entriesCount(entries.size());
            entries.forEach((it) -> group.next().storedMs(it.timeMs())
                .putChange(it.contents(), 0, it.contents().length));
            return reply.limit();
        });
    }

    /** Refuses a call unless its player has a permission. @return true if the player has the permission. */
    private boolean admit(final Caller caller, final long guildId, final GuildPermission permission)
    {
        final boolean isMember = isMember(caller, guildId);
        final boolean isAdmitted = isMember && GuildPermissions.has(caller.guildPermissions(), permission);
        if (!isAdmitted)
        {
            outbox.refuse(caller, isMember ? RefusalCode.GUILD_PERMISSION_MISSING : RefusalCode.GUILD_REQUIRED);
        }
        return isAdmitted;
    }

    private static boolean isMember(final Caller caller, final long guildId)
    {
        return guildId != 0 && guildId == caller.guildId();
    }
}
