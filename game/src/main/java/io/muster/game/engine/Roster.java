package io.muster.game.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.codecs.RefusalCode;
import io.muster.game.Account;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.json.JsonText;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** The players of one instance and their passes. The worker changes the roster, and any thread may read it. */
final class Roster
{
    /** Players that have left. A further leaver replaces the oldest. */
    private static final int LEFT_MAX = GameType.SEATS_MAX;
    private static final int PASS_BYTES = 16;
    private static final SecureRandom PASSES = new SecureRandom();

    /** By user. A player that has left is behind all earlier leavers. */
    private final Map<Long, RosterEntry> entries = new LinkedHashMap<>();

    enum SeatState
    {
        SEATED, DISCONNECTED, LEFT
    }

    record RosterEntry(Player player, int seat, String pass, SeatState state, long sinceNs)
    {
        /** Ids are texts, since Godot and JavaScript read all numbers as floats. */
        ObjectNode brief()
        {
            return JSON.createObjectNode().put("id", String.valueOf(player.userId())).put("name", player.name())
                .put("account", idOf(player.accountId())).put("seat", seat).put("team", player.team())
                .put("party", idOf(player.partyId())).put("state", state.name().toLowerCase(Locale.ROOT));
        }

        ObjectNode whole()
        {
            final ObjectNode json = brief().put("guild", idOf(player.guild().id()))
                .put("arrival", player.arrival().name().toLowerCase(Locale.ROOT))
                .put("joinData", textOf(player.joinData()));
            json.set("ticket", JSON.valueToTree(player.ticket().values()));
            json.set("balances", JSON.valueToTree(player.account().balances()));
            final ObjectNode documents = json.putObject("documents");
            player.account().documents()
                .forEach((it) -> documents.withObjectProperty(it.collection()).set(it.name(), valueOf(it.text())));
            return json;
        }
    }

    static String idOf(final long id)
    {
        return id == 0 ? "" : String.valueOf(id);
    }

    static String textOf(final DirectBuffer bytes)
    {
        return bytes.getStringWithoutLengthUtf8(0, bytes.capacity());
    }

    private static JsonNode valueOf(final String text)
    {
        try
        {
            return text.startsWith("{") || text.startsWith("[") ? JSON.readTree(text) : TextNode.valueOf(text);
        }
        catch (final JsonProcessingException ex)
        {
            return TextNode.valueOf(text);
        }
    }

    /** Adds a player, and returns its pass. */
    synchronized String join(final int seat, final Player player)
    {
        final byte[] pass = new byte[PASS_BYTES];
        PASSES.nextBytes(pass);
        entries.put(player.userId(),
            new RosterEntry(player, seat, HexFormat.of().formatHex(pass), SeatState.SEATED, 0));
        return entries.get(player.userId()).pass;
    }

    synchronized void setState(final long userId, final SeatState state)
    {
        entries.computeIfPresent(userId, (id, it) ->
            it.state == SeatState.LEFT ? it :
            new RosterEntry(it.player, it.seat, it.pass, state, RunClock.INSTANCE.nanoTime()));
        if (state == SeatState.LEFT && entries.containsKey(userId))
        {
            entries.put(userId, entries.remove(userId));
            final List<RosterEntry> left = all().stream().filter((it) -> it.state == SeatState.LEFT).toList();
            left.stream().limit(Math.max(0, left.size() - LEFT_MAX))
                .forEach((it) -> entries.remove(it.player.userId()));
        }
    }

    synchronized void changeAccount(final long userId, final UnaryOperator<Account> change)
    {
        entries.computeIfPresent(userId, (id, it) ->
            new RosterEntry(it.player.withAccount(change.apply(it.player.account())), it.seat, it.pass, it.state,
            it.sinceNs));
    }

    synchronized List<RosterEntry> all()
    {
        return List.copyOf(entries.values());
    }

    List<RosterEntry> seated()
    {
        return all().stream().filter((it) -> it.state != SeatState.LEFT).toList();
    }

    /** @throws SdkRefusal unless a seat has the pass. */
    RosterEntry withPass(final String pass)
    {
        return seated().stream().filter((it) -> MessageDigest.isEqual(it.pass.getBytes(UTF_8), pass.getBytes(UTF_8)))
            .findFirst().orElseThrow(() -> new SdkRefusal(RefusalCode.KEY_FORGED, "no seat has this pass"));
    }

    /** @throws SdkRefusal unless the player has or had a seat. */
    RosterEntry withId(final String id)
    {
        return all().stream().filter((it) -> String.valueOf(it.player.userId()).equals(id)).findFirst()
            .orElseThrow(() -> new SdkRefusal(RefusalCode.USER_UNKNOWN,
            "this instance had no player with the id " + JsonText.quoted(JsonText.shortened(id))));
    }
}
