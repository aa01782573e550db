package io.muster.replay.backup;

import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The credentials for S3. They come from the one source that the operator has chosen, so no other is ever asked. */
final class S3Credentials
{
    private static final String DEFAULT = "[default]";
    private static final String ID = "aws_access_key_id";
    private static final String SECRET = "aws_secret_access_key";
    private static final String TOKEN = "aws_session_token";
    private static final Pattern LINE =
        Pattern.compile("(?i)(?:export\\s+)?(aws_\\w+)\\s*=\\s*([\"']?)([!-~]+?)\\2(?:\\s+[#;].*)?");

    private S3Credentials()
    {
    }

    /** @param source see {@link S3Location#credentials}. */
    static AwsCredentialsProvider of(final String source)
    {
        return switch (source)
        {
            case S3Location.ENVIRONMENT -> EnvironmentVariableCredentialsProvider.create();
            case "profile" -> ProfileCredentialsProvider.create();
            case "web_identity" -> WebIdentityTokenFileCredentialsProvider.create();
            case "container" -> ContainerCredentialsProvider.builder().build();
            case "instance" -> InstanceProfileCredentialsProvider.create();
            default -> StaticCredentialsProvider.create(read(Path.of(source)));
        };
    }

    /** Reads a file of variables, or a file in the format of {@code ~/.aws/credentials}. */
    private static AwsCredentials read(final Path file)
    {
        final Map<String, Map<String, String>> profiles = new HashMap<>();
        String profile = DEFAULT;
        for (final String line : SecretFile.lines("the credentials for S3", file))
        {
            final Matcher pair = LINE.matcher(line);
            if (line.startsWith("["))
            {
                profile = line.replaceAll("\\s|(?<=]).*", "");
            }
            else if (pair.matches())
            {
                profiles.computeIfAbsent(profile, (name) -> new HashMap<>())
                    .put(pair.group(1).toLowerCase(Locale.ROOT), pair.group(3));
            }
        }
        final Map<String, String> keys =
            profiles.size() == 1 ? profiles.values().iterator().next() : profiles.getOrDefault(DEFAULT, Map.of());
        if (!keys.containsKey(ID) || !keys.containsKey(SECRET))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + " needs the lines " + ID + " = ... and " + SECRET +
                " = ...; among several profiles, those of " + DEFAULT + " count");
        }
        return keys.containsKey(TOKEN) ? AwsSessionCredentials.create(keys.get(ID), keys.get(SECRET), keys.get(TOKEN)) :
            AwsBasicCredentials.create(keys.get(ID), keys.get(SECRET));
    }
}
