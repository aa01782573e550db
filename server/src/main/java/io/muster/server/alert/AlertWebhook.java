package io.muster.server.alert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.RetryGate;
import io.muster.node.text.UrlUser;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Posts one JSON object that the common receivers understand, since each ignores the fields of the others. The address
 * is a secret, and appears in no message.
 */
final class AlertWebhook implements AlertChannel
{
    private static final HttpCaller HTTP = HttpCaller.of(10_000).withReplyTimeout(30_000).withReplyBytesMax(1 << 20);
    private static final Pattern USER = Pattern.compile("^(https?://)([^/?#]*)@");
    private static final int DISCORD_SUPPRESS_EMBEDS = 4;

    private final String url;
    private final HttpCaller http;
    private final RetryGate gate = new RetryGate(System::currentTimeMillis);
    /** The headers but the first make ntfy show two fields instead of the whole object. */
    private final Map<String, String> headers = new HashMap<>(Map.of(
        "Content-Type", "application/json", "X-Template", "yes", "X-Title", "{{.title}}", "X-Message", "{{.message}}"));
    /** The title of the message that the receiver has left without a reply, or null. */
    private String unanswered;

    AlertWebhook(final URI address, final HttpCaller http)
    {
        this.http = http;
        // A URI has no user if that has an @ of its own, or if the name of the host has a _.
        final Matcher parts = USER.matcher(address.toASCIIString());
        url = parts.replaceFirst("$1");
        if (parts.reset().find())
        {
            final String login = UrlUser.decoded(parts.group(2)) + (parts.group(2).contains(":") ? "" : ":");
            headers.put("Authorization",
                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Returns empty for a text that is no URL of HTTP or HTTPS. */
    static Optional<AlertChannel> of(final String text)
    {
        try
        {
            return Optional.of(new URI(text)).filter((address) -> text.matches("https?://[^/?#]+.*") &&
                address.getPort() <= Character.MAX_VALUE).map((address) -> new AlertWebhook(address, HTTP));
        }
        catch (final URISyntaxException withTheSecret)
        {
            return Optional.empty();
        }
    }

    @Override
    public void send(final Notification notification) throws IOException
    {
        gate.pass();
        final int status;
        try
        {
            status = gate.note(http.deliver(url, headers, JSON.writeValueAsBytes(bodyOf(notification)))).status();
        }
        catch (final IOException | RuntimeException ex)
        {
            if (ex instanceof SocketTimeoutException late && late.bytesTransferred > 0)
            {
                // A receiver that always replies too late would get this message for ever, and none of the later ones.
                unanswered = notification.title().equals(unanswered) ? null : notification.title();
                if (unanswered == null)
                {
                    return;
                }
            }
            // The message of the exception may contain the address.
            throw new IOException("no reply: " + ex.getClass().getSimpleName());
        }
        unanswered = null;
        if (status / 100 != 2)
        {
            throw new IOException("the reply has the status " + status);
        }
    }

    /** Slack and Mattermost read {@code text}, Discord reads {@code content}, and ntfy and Gotify the plain fields. */
    static ObjectNode bodyOf(final Notification notification)
    {
        // A space without a width keeps a name from being a mention, also for receivers that have no flag for that.
        final String chat = (notification.title() + "\n" + notification.body()).replace("@", "@\u200b");
        final ObjectNode body = JSON.createObjectNode()
            .put("alert", notification.name())
            .put("state", notification.hasEnded() ? "resolved" : "firing")
            .put("isCritical", notification.isCritical())
            .put("server", notification.server())
            .put("title", notification.title())
            .put("message", notification.body())
            .put("text", chat.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"))
            .put("mrkdwn", false)
            .put("unfurl_links", false)
            .put("content", chat.replaceAll("[\\\\*_~`|\\[\\]<>]", "\\\\$0"))
            .put("flags", DISCORD_SUPPRESS_EMBEDS);
        body.putObject("allowed_mentions").putArray("parse");
        return body;
    }
}
