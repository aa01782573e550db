package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChatKind;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.node.error.ErrorCode;
import io.muster.node.time.RunTimeout;
import io.muster.world.account.AccountOperations;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.moderation.MuteCommands;
import io.muster.world.moderation.RecordedMutes;
import io.muster.world.moderation.RecordedMutes.MuteChange;
import io.muster.world.moderation.ReportQueue;
import io.muster.world.profile.Profiles;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import static io.muster.world.operator.OperatorPages.await;

/** The commands that mute accounts, work through reports, and send notifications. */
public final class ModerationPages
{
    private static final int REPORTS_DEFAULT = 100;
    private static final int REPORTS_MAX = 1_000;
    private static final int WAIT_S = 12;
    private static final Set<ChatKind> READ_ONLY =
        Set.of(ChatKind.ANNOUNCEMENTS, ChatKind.NOTIFICATIONS, ChatKind.SENT);
    private static final Pattern KIND =
        Pattern.compile("guild|party|instance|inbox|sent|notifications|announcements", Pattern.CASE_INSENSITIVE);
    private static final List<String> OUTCOMES = List.of("upheld", "dismissed");

    private final Profiles profiles;
    private final MuteCommands mutes;
    private final RecordedMutes recorded;
    private final ReportQueue reports;
    private final Chat chat;

    public ModerationPages(
        final Profiles profiles,
        final MuteCommands mutes,
        final RecordedMutes recorded,
        final ReportQueue reports,
        final Chat chat)
    {
        this.profiles = profiles;
        this.mutes = mutes;
        this.recorded = recorded;
        this.reports = reports;
        this.chat = chat;
    }

    public void addTo(final OperatorPages pages)
    {
        pages.add("/accounts/mute", this::mute);
        pages.add("/accounts/unmute", this::unmute);
        pages.add("/accounts/notify", (arguments) ->
            notify(ChatChannels.of(ChatKind.NOTIFICATIONS, livingId(arguments)), arguments));
        pages.add("/moderation/announce", (arguments) -> notify(ChatChannels.ANNOUNCEMENTS, arguments));
        pages.add("/moderation/reports", (arguments) -> await(reports.list(arguments.path("after").asLong(),
            Math.max(1, Math.min(REPORTS_MAX, arguments.path("limit").asInt(REPORTS_DEFAULT))),
            !arguments.path("all").asBoolean())));
        pages.add("/moderation/close", this::closeReport);
    }

    private ObjectNode mute(final JsonNode arguments)
    {
        final String reason = arguments.path("reason").asText();
        if (reason.isBlank() || bytesOf(reason) > AccountOperations.REASON_BYTES_MAX ||
            reason.chars().anyMatch(Character::isISOControl))
        {
            throw ErrorCode.OPTION_INVALID.exception("a mute needs a reason of at most " +
                AccountOperations.REASON_BYTES_MAX + " bytes, without control characters");
        }

        final long channelId = channelOf(arguments);
        if (channelId != 0 && READ_ONLY.contains(ChatChannels.kindOf(channelId)))
        {
            throw ErrorCode.OPTION_INVALID.exception("players cannot write to " + ChatChannels.text(channelId) +
                "; a mute without a channel holds everywhere");
        }
        final String given = arguments.path("channel").asText();
        if (KIND.matcher(given.strip()).matches())
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + given + "' is a kind of channel; give one channel, " +
                "such as guild:7 or named:" + given.strip() + ", or no channel for a mute that holds everywhere");
        }
        final String channel = bytesOf(given) <= NameStringEncoder.lengthMaxValue() &&
            given.chars().noneMatch(Character::isISOControl) ? given : ChatChannels.text(channelId);
        final long id = livingId(arguments);
        final long untilMs = arguments.path("untilMs").asLong();
        changedBy(mutes.mute(id, channelId, channel, untilMs, reason));
        recorded.add(new MuteChange(System.currentTimeMillis(), id, channelId, untilMs, false));

        return resultOf("muted").put("id", id);
    }

    private ObjectNode unmute(final JsonNode arguments)
    {
        final long id = livingId(arguments);
        final long channelId = channelOf(arguments);
        final int lifted = changedBy(mutes.unmute(id, channelId));
        // Also without a change, since this may be the repeat of a request whose reply was lost.
        recorded.add(new MuteChange(System.currentTimeMillis(), id, channelId, 0, true));
        return resultOf(lifted == 0 ? "not muted" : "unmuted").put("id", id).put("lifted", lifted);
    }

    /** The key of the request identifies the message, so a repeat on another node stores nothing. */
    private ObjectNode notify(final long channelId, final JsonNode arguments)
    {
        final ChatEntry entry = checked(() -> ChatEntry.ofStudio(arguments.path("text").asText()));
        return resultOf("sent")
            .put("number", await(chat.post(channelId, arguments.path("keyHash").asLong(), entry)).number());
    }

    private ObjectNode closeReport(final JsonNode arguments)
    {
        final String outcome = arguments.path("outcome").asText();
        if (!OUTCOMES.contains(outcome))
        {
            throw ErrorCode.OPTION_INVALID.exception("the outcome of a report is " + String.join(" or ", OUTCOMES));
        }

        await(reports.close(arguments.path("id").asLong(), outcome));
        return resultOf(outcome).put("id", arguments.path("id").asLong());
    }

    /** The master and the store accept any id, so the database of accounts must confirm the id first. */
    private long livingId(final JsonNode arguments)
    {
        final long id = arguments.path("id").asLong();
        if (!await(profiles.byIds(List.of(id))).containsKey(id))
        {
            throw OperatorPages.errorOf(RefusalCode.ACCOUNT_UNKNOWN);
        }

        return id;
    }

    private static long channelOf(final JsonNode arguments)
    {
        return arguments.has("channel") ? checked(() -> ChatChannels.parse(arguments.path("channel").asText())) : 0;
    }

    private static <T> T checked(final Supplier<T> argument)
    {
        try
        {
            return argument.get();
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage(), ex);
        }
    }

    private static int changedBy(final CompletableFuture<MuteCommands.MuteOutcome> reply)
    {
        final MuteCommands.MuteOutcome outcome = RunTimeout.completeAfter(reply, null, WAIT_S, TimeUnit.SECONDS).join();
        if (outcome == null)
        {
            throw ErrorCode.WORLD_NODES_SILENT.exception(
                "the master has not replied to the world node within " + WAIT_S + " s, and may still make the change");
        }
        if (outcome.code() != RefusalCode.NONE)
        {
            throw OperatorPages.errorOf(outcome.code());
        }

        return outcome.changed();
    }

    private static ObjectNode resultOf(final String outcome)
    {
        return JsonNodeFactory.instance.objectNode().put("outcome", outcome);
    }

    private static int bytesOf(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
