package io.muster.replay.backup;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place for backups in a store with the S3 protocol, and the way to reach it. It contains no secret.
 *
 * @param prefix      empty, or with a slash at its end.
 * @param backup      name of the one backup that the URL names; empty: none.
 * @param endpoint    empty: that of the usual variables, or else Amazon's.
 * @param region      empty: that of the usual variables, or else us-east-1.
 * @param credentials one of {@link #SOURCES}, or the path of a file.
 */
public record S3Location(
    String bucket, String prefix, String backup, String endpoint, String region, String credentials)
{
    /** The default source of credentials. */
    public static final String ENVIRONMENT = "environment";

    /** The sources of credentials beside a file. */
    static final List<String> SOURCES = List.of(ENVIRONMENT, "profile", "web_identity", "container", "instance");

    /** A path has one slash where the URL had two. */
    private static final Pattern URL =
        Pattern.compile("(?i:s3)://?(\\w[\\w.-]{1,254})((?:/(?!\\.{1,2}(?:/|$))[^/?#\\p{Cntrl}]+){0,64})/*");

    /** True if an argument that could be a directory is meant as a URL of S3. */
    public static boolean isNamedBy(final Path argument)
    {
        return argument.toString().regionMatches(true, 0, "s3:/", 0, "s3:/".length());
    }

    /** @throws IllegalArgumentException with a sentence that repeats no value, since that may be a misplaced secret. */
    public static S3Location of(final String url, final String endpoint, final String region, final String credentials)
    {
        final Matcher parts = URL.matcher(url);
        require(parts.matches(), "the URL must have the form s3://BUCKET/PREFIX, without a host, a query or keys");
        require(endpoint.isEmpty() || isEndpoint(endpoint),
            "the endpoint must have the form https://HOST or http://HOST:PORT, without the bucket or keys");
        require(region.matches("[\\w-]{0,32}"), "the region must be a name such as eu-west-1");
        require(SOURCES.contains(credentials) || Files.exists(Path.of(credentials)) && !credentials.isEmpty(),
            "the credentials must be the path of an existing file, or one of " + String.join(", ", SOURCES));

        final String path = (parts.group(2) + "/").substring(1);
        final String last = parts.group(2).substring(parts.group(2).lastIndexOf('/') + 1);
        final boolean isBackup = last.matches(RemoteBackup.NAME);
        return new S3Location(parts.group(1), isBackup ? path.substring(0, path.length() - last.length() - 1) : path,
            isBackup ? last : "", endpoint, region, credentials);
    }

    static boolean isEndpoint(final String text)
    {
        try
        {
            return text.matches("https?://[^/@?#]+/?") && new URI(text).getHost() != null;
        }
        catch (final URISyntaxException ex)
        {
            return false;
        }
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }

    /** Returns the URL of all backups, with a slash at its end. */
    public String url()
    {
        return "s3://" + bucket + "/" + prefix;
    }
}
