package io.muster.world.outside;

import io.muster.node.text.UrlUser;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Hides the secrets of a host in its replies, since a response is captured, and may reach a player.
 * <p>
 * A key is hidden in each reply. Any other long word of the URL and the headers is data as far as a successful reply
 * has it, such as the name of a resource or the id of a project. But errors quote whole requests, so they lose it too.
 */
final class HostSecrets
{
    /** A shorter word is no secret, such as {@code Bearer}. */
    private static final int LENGTH_MIN = 12;
    private static final int RANDOM_LENGTH_MIN = 20;
    private static final Pattern OF_KEY =
        Pattern.compile("(?i).*(auth|key|token|secret|pass|pwd|cookie|cred|signature|session|jwt).*|code|sig");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    /** Between two characters that seldom follow each other in a name. */
    private static final Pattern BREAK = Pattern.compile("[a-z](?=[A-Z])|[A-Za-z](?=\\d)|\\d(?=[A-Za-z])");
    private static final Pattern CAMEL_CASE = Pattern.compile("[a-z]*([A-Z][a-z]+)+(V?\\d+)?");

    private final Set<String> keys = new HashSet<>();
    private final Set<String> others = new HashSet<>();

    HostSecrets(final String url, final Map<String, String> headers)
    {
        headers.forEach((name, value) ->
        {
            if (!name.matches("(?i)accept.*|user-agent|content-.*"))
            {
                final String withoutScheme =
                    name.matches("(?i).*authorization") ? value.replaceFirst("^[A-Za-z-]+ +(?=\\S)", "") : value;
                Stream.of(withoutScheme.split("[ ;,\"]"))
                    .flatMap((it) -> Stream.of(it, it.replaceFirst("^[^=]*=(?=[^=])", ""), it.replaceFirst("=+$", "")))
                    .forEach((it) -> add(name, it));
            }
        });
        final URI uri = URI.create(url);
        Stream.of(uri.getRawPath().split("/")).forEach((it) -> addEncoded("", it.replaceFirst("^[^=]*=(?=[^=])", "")));
        Stream.of(Objects.requireNonNullElse(uri.getRawQuery(), "").split("&")).map((it) -> it.split("=", 2))
            .forEach((it) -> addEncoded(it.length == 1 ? "" : it[0], it[it.length - 1]));
    }

    private void addEncoded(final String name, final String word)
    {
        Stream.of(word, UrlUser.decoded(word), URLDecoder.decode(word, UTF_8)).forEach((it) -> add(name, it));
    }

    /** @param name of the header or the parameter; empty for a segment of the path. */
    private void add(final String name, final String word)
    {
        if (word.length() >= LENGTH_MIN)
        {
            final boolean isKey = OF_KEY.matcher(name).matches() || isRandom(word);
            // An error may use an ordinary word in its own text.
            final String quoted = !isKey && name.isEmpty() && word.matches("[A-Za-z_-]+") ? "/" + word : word;
            (isKey ? keys : others)
                .addAll(List.of(quoted, quoted.replace("/", "\\/"), URLEncoder.encode(quoted, UTF_8)));
        }
    }

    /** True for a token as in the address of a webhook. */
    private static boolean isRandom(final String word)
    {
        return word.length() >= RANDOM_LENGTH_MIN && !UUID.matcher(word).matches() &&
            !CAMEL_CASE.matcher(word).matches() && BREAK.matcher(word).results().count() * 6 >= word.length();
    }

    String hiddenIn(final int status, final String body)
    {
        return Stream.concat(keys.stream(), status / 100 == 2 ? Stream.empty() : others.stream())
            .sorted(Comparator.comparing(String::length).reversed())
            .reduce(body, (left, secret) -> left.replace(secret, "***"));
    }
}
