package io.muster.server.alert;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.text.TextFile;
import io.muster.world.mail.MailSettings;
import io.muster.world.mail.Mailer;
import io.muster.world.mail.OperatorMail;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The receivers of a server's alerts. */
public final class AlertSettings
{
    /** The key names a receiver in the log and in the file of sent alerts, so it has no secret. */
    final Map<String, AlertChannel> channels = new LinkedHashMap<>();

    /** @param ofWorld returns the settings of the world node, which name the mail server. */
    public AlertSettings(final Settings settings, final Supplier<Settings> ofWorld)
    {
        final String url = TextFile.strip(settings.secret(
            "server.alertWebhook", "URL to which alerts are posted, such as one of Slack, Discord or ntfy"));
        final String addresses = settings.commaSeparated(
            "server.alertMail", "", "addresses to which alerts are mailed through mail.url, separated by commas");
        if (!url.isEmpty())
        {
            channels.put("the webhook", AlertWebhook.of(url).orElseThrow(() -> ErrorCode.SETTING_MALFORMED.exception(
                "server.alertWebhook must be a URL that begins with https:// or http://")));
        }
        if (!addresses.isBlank())
        {
            final MailSettings mailSettings = new MailSettings(ofWorld.get());
            settings.require(mailSettings.isOn(), "server.alertMail needs mail.url");
            final OperatorMail mail = new OperatorMail(mailSettings);
            for (final String given : addresses.split(","))
            {
                final String address = Mailer.deliverable(TextFile.strip(given)).orElseThrow(() ->
                    ErrorCode.SETTING_MALFORMED.exception("server.alertMail: '" + given + "' is no e-mail address"));
                channels.put(address, (notification) -> mail.send(address, notification.title(), notification.body()));
            }
        }
    }
}
