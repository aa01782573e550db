package io.muster.world.stream;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The catalogue of events, which {@code docs/reference/events.md} lists. A version of a type may gain fields, and never
 * loses one. Events name players by their ids, and never contain a name or an address.
 */
public enum EventType
{
    EVENTS_LOST("muster.events.lost.v1", "reason", "count", "from", "to"),
    NODE_DOWN("muster.node.down.v1", "nodeId", "kind"),
    PLAYER_LOGGED_IN("muster.player.logged-in.v1", "userId", "accountId", "sessionNodeId"),
    ACCOUNT_CREATED("muster.account.created.v1", "accountId", "kind"),
    ACCOUNT_RENAMED("muster.account.renamed.v1", "accountId", "by"),
    CREDENTIAL_LINKED("muster.account.linked.v1", "accountId", "credentialId", "kind", "by"),
    CREDENTIAL_UNLINKED("muster.account.unlinked.v1", "accountId", "credentialId", "kind", "by"),
    EMAIL_VERIFIED("muster.account.email-verified.v1", "accountId"),
    PASSWORD_CHANGED("muster.account.password-changed.v1", "accountId", "by"),
    ACCOUNT_LOGGED_OUT("muster.account.logged-out.v1", "accountId", "by"),
    ACCOUNT_DELETED("muster.account.deleted.v1", "accountId"),
    MATCH_ENDED("muster.match.ended.v1", "instanceId", "game", "matchId", "queue", "playersTotal", "players"),
    SCORE_REFUSED("muster.score.refused.v1", "board", "accountId", "value", "subValue", "instanceId", "tick", "code"),
    GAME_RECORDED("muster.game.recorded.v1", "name", "game", "instanceId", "tick", "userId", "accountId", "fields"),
    SERVICE_RECORDED("muster.service.recorded.v1", "name", "method", "callId", "accountId", "fields"),
    LEDGER_POSTED("muster.ledger.posted.v1",
        "accountId", "guildId", "entry", "asset", "delta", "balance", "counterAccount", "reason", "instanceId",
        "callId"),
    ACCOUNT_MUTED("muster.moderation.muted.v1", "accountId", "channel", "reason", "untilMs"),
    ACCOUNT_UNMUTED("muster.moderation.unmuted.v1", "accountId", "channel"),
    MESSAGE_REPORTED("muster.moderation.reported.v1", "reportId", "accountId", "reporterId", "channel", "number"),
    REPORT_CLOSED("muster.moderation.report-closed.v1", "reportId", "accountId", "outcome"),
    MESSAGE_REMOVED("muster.moderation.removed.v1", "channel", "number", "accountId"),
    ACCOUNT_BANNED("muster.moderation.banned.v1", "accountId", "reason", "untilMs"),
    ACCOUNT_UNBANNED("muster.moderation.unbanned.v1", "accountId");

    /** The key of the notices of lost events. */
    static final String LOSS_KEY = "lost";

    private final String type;
    private final List<String> fields;

    EventType(final String type, final String... fields)
    {
        this.type = type;
        this.fields = List.of(fields);
    }

    /** Returns the attribute {@code type} of the events. */
    public String type()
    {
        return type;
    }

    /** Returns the names of the fields of {@code data}. */
    public List<String> fields()
    {
        return fields;
    }

    /** Returns an id or a time as the value of a field, which is left out for 0. */
    public static Long unlessZero(final long number)
    {
        return number == 0 ? null : number;
    }

    /**
     * Returns the data of an event.
     *
     * @param values one for each field, in their order: a number, text, boolean, list, map or JSON node. Null leaves
     *               the field out.
     */
    Map<String, Object> data(final Object... values)
    {
        if (values.length != fields.size())
        {
            throw new IllegalArgumentException(type + " has the fields " + fields);
        }

        final Map<String, Object> data = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++)
        {
            if (values[i] != null)
            {
                data.put(fields.get(i), values[i]);
            }
        }

        return data;
    }
}
