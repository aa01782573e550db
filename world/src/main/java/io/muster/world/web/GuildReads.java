package io.muster.world.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.FindGuildRosterEncoder;
import io.muster.codecs.FindGuildsEncoder;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.GuildsFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.world.NameKey;
import io.muster.world.link.ReplicaQueries;
import io.muster.world.profile.Profiles;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads guilds and their members. The queries name no user, so the replicas leave out who is online. */
record GuildReads(ReplicaQueries queries, Profiles profiles)
{
    private static final int PAGE_MAX = 50;

    Map<String, ReadHandler> operations()
    {
        return Map.of(
            "listGuilds", this::list,
            "readGuild", (call) -> roster(call, 0).thenApply(GuildReads::guildOf),
            "listMembers", (call) -> roster(call, Math.min(PAGE_MAX, call.limit())).thenCompose(this::membersOf));
    }

    /** A cursor has the key and the id of the last guild of the previous page, in hexadecimal digits. */
    private CompletableFuture<ObjectNode> list(final ReadCall call)
    {
        final String cursor = call.cursor("[0-9a-f]{32}");
        final ByteBuffer after = ByteBuffer.allocate(2 * Long.BYTES).put(HexFormat.of().parseHex(cursor));
        final byte[] prefix = NameKey.fold(call.text("name")).getBytes(StandardCharsets.UTF_8);
        return queries.send((buffer, header, head) -> new FindGuildsEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(head.queryId()).position(head.position()).userId(0).nodeId(head.nodeId())
            .afterKey(after.getLong(0)).afterGuildId(after.getLong(Long.BYTES))
            .guildsMax((short)Math.min(PAGE_MAX, call.limit()))
            .putPrefix(prefix, 0, Math.min(prefix.length, NameStringEncoder.lengthMaxValue())).limit())
            .thenApply(GuildReads::pageOf);
    }

    private static ObjectNode pageOf(final DirectBuffer frame)
    {
        final GuildsFoundDecoder found =
            new GuildsFoundDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        final List<ObjectNode> guilds = new ArrayList<>();
        found.guilds().forEach((it) -> guilds.add(
            guildOf(it.guildId(), it.leaderId(), it.memberCount(), it.admission(), it.createdMs())
            .put("name", it.name()).put("description", it.description())));
        return ReadCall.page(guilds, found.afterGuildId() == 0 ? null :
            HexFormat.of().toHexDigits(found.afterKey()) + HexFormat.of().toHexDigits(found.afterGuildId()));
    }

    private CompletableFuture<GuildRosterFoundDecoder> roster(final ReadCall call, final int membersMax)
    {
        final String cursor = call.cursor("[0-9]{1,18}");
        return queries.send((buffer, header, head) -> new FindGuildRosterEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(head.queryId()).position(head.position()).userId(0).nodeId(head.nodeId())
            .guildId(call.number("id")).accountId(0).afterNumber(cursor.isEmpty() ? 0 : Long.parseLong(cursor))
            .membersMax((short)membersMax).limit())
            .thenApply((it) -> new GuildRosterFoundDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()));
    }

    private static ObjectNode guildOf(final GuildRosterFoundDecoder found)
    {
        found.ranks().forEach(GuildRosterFoundDecoder.RanksDecoder::sbeSkip);
        found.members().forEach(GuildRosterFoundDecoder.MembersDecoder::sbeSkip);
        return guildOf(found.guildId(), found.leaderId(), found.memberCount(), found.admission(), found.createdMs())
            .put("name", found.name()).put("description", found.description());
    }

    private static ObjectNode guildOf(
        final long id, final long leaderId, final int memberCount, final GuildAdmission admission, final long createdMs)
    {
        return JsonNodeFactory.instance.objectNode().put("id", Long.toString(id))
            .put("leaderId", Long.toString(leaderId)).put("memberCount", memberCount)
            .put("admission", admission.name().toLowerCase(Locale.ROOT).replace('_', '-')).put("createdMs", createdMs);
    }

    private CompletableFuture<ObjectNode> membersOf(final GuildRosterFoundDecoder found)
    {
        final List<String> ranks = new ArrayList<>();
        found.ranks().forEach((rank) -> ranks.add(rank.name()));
        final Map<Long, ObjectNode> members = new LinkedHashMap<>();
        found.members().forEach((it) -> members.put(it.accountId(), JsonNodeFactory.instance.objectNode()
            .put("accountId", Long.toString(it.accountId())).put("name", "").put("rank", it.rank())
            .put("rankName", ranks.get(it.rank())).put("joinedMs", it.joinedMs())));
        return profiles.byIds(members.keySet()).thenApply((named) ->
        {
            named.forEach((id, profile) -> members.get(id).put("name", profile.name()));
            return ReadCall.page(
                List.copyOf(members.values()), found.afterNumber() == 0 ? null : Long.toString(found.afterNumber()));
        });
    }
}
