package io.muster.world.stream;

import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;
import io.muster.node.settings.Settings;
import io.muster.node.text.WebUrls;
import io.muster.node.time.SettledClock;
import org.agrona.concurrent.EpochClock;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The settings of the event stream. All world nodes of a cluster should have the same sinks. */
public final class StreamSettings
{
    /** The sources of credentials for Kinesis. */
    enum KinesisCredentials
    {
        ENVIRONMENT, PROFILE, CONTAINER, INSTANCE, WEB_IDENTITY
    }

    final long queueBytesMax;
    private final String directory;
    private final long keptNs;
    private final URI webhook;
    private final String secretFile;
    private final int bodyBytesMax;
    private final String stream;
    private final String region;
    private final URI endpoint;
    private final KinesisCredentials credentials;

    public StreamSettings(final Settings settings)
    {
        queueBytesMax = settings.bytes("events.queueMax", "4g", "64k", "1024g",
            "events in the store that wait for one sink; at this size the events of games are no longer taken");
        directory = settings.text("events.file.dir", "", "directory for files of events; empty: no such sink");
        keptNs = settings.durationNs("events.file.keep", "2160h", "1h", "876000h", "age at which files are deleted");
        webhook = urlOf(settings, "events.webhook.url", "URL to which events are posted; empty: no such sink");
        secretFile = settings.file(WebhookSink.SECRET_SETTING, "",
            "file with the secrets that sign the requests of the webhook, in Base64, one on each line");
        bodyBytesMax = (int)settings.bytes("events.webhook.bodyMax", "1m", "1k", "1m",
            "size of a request of the webhook; the node halves it by itself after the status 413");
        stream = settings.text("events.kinesis.stream", "", "name of a stream of Amazon Kinesis; empty: no such sink");
        region = settings.text("events.kinesis.region", "", "region of that stream, such as eu-west-1");
        endpoint = urlOf(settings, "events.kinesis.endpoint", "URL of Kinesis; empty: that of the region");
        credentials = settings.choice("events.kinesis.credentials", KinesisCredentials.ENVIRONMENT,
            "source of the credentials for AWS");

        settings.warnOfUnused("events.webhook.url", webhook != null, WebhookSink.SECRET_SETTING);
        settings.warnOfUnused(
            "events.kinesis.stream", !stream.isEmpty(), "events.kinesis.region", "events.kinesis.endpoint");
        settings.require(webhook == null || !secretFile.isEmpty(),
            "events.webhook.url needs " + WebhookSink.SECRET_SETTING);
        settings.require(stream.matches("[\\w.-]{0,128}"), "events.kinesis.stream is 1 to 128 of A-Z a-z 0-9 _ . -");
        settings.require(stream.isEmpty() || region.matches("[a-z0-9-]{1,32}"),
            "events.kinesis.stream needs events.kinesis.region, such as eu-west-1");
    }

    /** The node prints its settings, so a URL with a password must be refused before. @return null if it is empty. */
    private static URI urlOf(final Settings settings, final String name, final String sentence)
    {
        final String text = settings.text(name, "", sentence);
        if (!text.isEmpty() && !WebUrls.faultOf(text).isEmpty())
        {
            throw ErrorCode.SETTING_MALFORMED.exception(name + " " + WebUrls.faultOf(text));
        }

        return text.isEmpty() ? null : URI.create(text);
    }

    /**
     * Creates the sinks, none of which connects yet.
     *
     * @throws io.muster.node.error.CodedException if the secret cannot be used.
     */
    List<EventSink> createSinks(final int nodeId, final EpochClock clock)
    {
        final List<EventSink> sinks = new ArrayList<>();
        if (!directory.isEmpty())
        {
            sinks.add(new FileSink(Path.of(directory).toAbsolutePath(), nodeId, TimeUnit.NANOSECONDS.toMillis(keptNs),
                new SettledClock(clock)));
        }

        if (webhook != null)
        {
            sinks.add(new WebhookSink(
                webhook, SecretFile.lines(WebhookSink.SECRET_SETTING, Path.of(secretFile)), bodyBytesMax, clock));
        }

        if (!stream.isEmpty())
        {
            sinks.add(new KinesisSink(stream, region, endpoint, KinesisSink.credentialsOf(credentials)));
        }

        return sinks;
    }
}
