package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;
import io.muster.world.sql.DatabasePassword;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Asks Steam's web API for the user of a ticket, on threads of its own. */
final class SteamTickets implements AutoCloseable
{
    private static final int THREADS = 8;
    private static final int WAITING_MAX = 256;
    private static final Pattern TICKET = Pattern.compile("\\p{XDigit}{16,}");

    private final BoundedPool pool = new BoundedPool("steam", THREADS, WAITING_MAX);
    private final Semaphore probe = new Semaphore(1);
    private final ServiceRequests requests;
    /** Contains the publisher's key. */
    private final String urlWithoutTicket;

    SteamTickets(final SteamSettings settings, final Consumer<String> warnings)
    {
        requests = new ServiceRequests("Steam", warnings);
        final String key = TextFile.strip(DatabasePassword.read("accounts.steam.keyFile", settings.keyFile));
        if (key.isEmpty())
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception("accounts.steam.keyFile: " + settings.keyFile + " is empty");
        }
        // Without the identity, Steam would accept a ticket that the player has given to another service.
        urlWithoutTicket = settings.url.replaceFirst("/$", "") + "/ISteamUserAuth/AuthenticateUserTicket/v1/?key=" +
            URLEncoder.encode(key, StandardCharsets.UTF_8) + "&appid=" + settings.appId + "&identity=" +
            URLEncoder.encode(settings.identity, StandardCharsets.UTF_8) + "&ticket=";
    }

    CompletableFuture<CredentialKey> verify(final String ticket)
    {
        AccountRefusal.require(TICKET.matcher(ticket).matches(), RefusalCode.CREDENTIAL_MALFORMED);
        return pool.submit(() ->
        {
            // While Steam is away, one request waits for its timeout, and the others fail at once.
            final boolean isProbe = requests.isAway();
            AccountRefusal.require(!isProbe || probe.tryAcquire(), RefusalCode.ISSUER_AWAY);
            try
            {
                return userOf(requests.get(urlWithoutTicket + ticket, SteamTickets::verdictOf));
            }
            catch (final IOException ex)
            {
                throw new AccountRefusal(RefusalCode.ISSUER_AWAY);
            }
            finally
            {
                probe.release(isProbe ? 1 : 0);
            }
        });
    }

    private static JsonNode verdictOf(final JsonNode reply) throws IOException
    {
        if (!reply.path("response").isObject())
        {
            throw new IOException("the reply has no response");
        }
        return reply.path("response").path("params");
    }

    /** The user counts, and not the owner of the licence, so each member of a family has an account of its own. */
    private static CredentialKey userOf(final JsonNode verdict)
    {
        final String steamId = verdict.path("steamid").asText();
        AccountRefusal.require(
            "OK".equals(verdict.path("result").asText()) && steamId.matches("\\d{1,20}"), RefusalCode.TOKEN_FOREIGN);
        if (verdict.path("publisherbanned").asBoolean())
        {
            throw new AccountRefusal(RefusalCode.ACCOUNT_BANNED, 0, "banned on Steam by the publisher");
        }
        return new CredentialKey(CredentialKind.STEAM, "", steamId);
    }

    @Override
    public void close()
    {
        pool.close();
    }
}
