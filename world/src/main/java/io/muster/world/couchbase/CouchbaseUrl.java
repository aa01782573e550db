package io.muster.world.couchbase;

import com.couchbase.client.core.msg.kv.DurabilityLevel;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.world.sql.DatabaseUrl;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The parts of {@code couchbase://HOSTS/BUCKET?user=USER&durability=LEVEL&collection=SCOPE.COLLECTION}.
 *
 * @param connectionString for the SDK: the hosts, and all other parameters of the URL.
 */
record CouchbaseUrl(
    String connectionString, String bucket, String scope, String collection, String user, DurabilityLevel durability)
{
    /** @throws io.muster.node.error.CodedException DATABASE_URL_INVALID. */
    static CouchbaseUrl of(final DatabaseUrl url)
    {
        final String[] parts = url.toString().split("\\?", 2);
        final int slash = parts[0].lastIndexOf('/');
        final StringJoiner others = new StringJoiner("&", "?", "").setEmptyValue("");
        String user = "";
        String collection = "_default._default";
        DurabilityLevel durability = DurabilityLevel.MAJORITY_AND_PERSIST_TO_ACTIVE;
        for (final String parameter : parts.length == 1 ? new String[0] : parts[1].split("&"))
        {
            final String value = parameter.substring(parameter.indexOf('=') + 1);
            if (parameter.startsWith("user="))
            {
                user = decode(url, value);
            }
            else if (parameter.startsWith("durability="))
            {
                durability = durabilityOf(url, value);
            }
            else if (parameter.startsWith("collection="))
            {
                collection = value;
            }
            else
            {
                others.add(parameter);
            }
        }
        if (user.isEmpty())
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " lacks the parameter user");
        }
        if (!collection.matches("[\\w%-]+\\.[\\w%-]+"))
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + ": collection must have the form SCOPE.COLLECTION");
        }
        return new CouchbaseUrl(withTls(parts[0].substring(0, slash), others.toString()), parts[0].substring(slash + 1),
            collection.split("\\.")[0], collection.split("\\.")[1], user, durability);
    }

    /** Servers on other machines get TLS, unless a parameter turns it off. */
    private static String withTls(final String schemeAndHosts, final String parameters)
    {
        final String hosts = schemeAndHosts.split("//")[1];
        final boolean mayBePlain = parameters.matches(".*[?&]security\\.enableTls=false(&.*)?") ||
            Stream.of(hosts.split("[,;]")).allMatch((host) -> Endpoint.isLoopback(host.split("=", -1)[0]));

        return (mayBePlain ? schemeAndHosts : "couchbases://" + hosts) + parameters;
    }

    private static String decode(final DatabaseUrl url, final String value)
    {
        try
        {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(url + " has a % without two hexadecimal digits");
        }
    }

    private static DurabilityLevel durabilityOf(final DatabaseUrl url, final String value)
    {
        return switch (value)
        {
            case "none" -> DurabilityLevel.NONE;
            case "majority" -> DurabilityLevel.MAJORITY;
            case "majorityAndPersistActive" -> DurabilityLevel.MAJORITY_AND_PERSIST_TO_ACTIVE;
            case "persistToMajority" -> DurabilityLevel.PERSIST_TO_MAJORITY;
            default -> throw ErrorCode.DATABASE_URL_INVALID.exception(
                url + ": durability must be none, majority, majorityAndPersistActive or persistToMajority");
        };
    }
}
