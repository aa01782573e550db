package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;
import io.muster.world.link.Caller;
import io.muster.world.sql.DatabasePassword;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Asks Steam's web API for the user of a ticket, on threads of its own. */
final class SteamTickets implements AutoCloseable
{
    private static final int THREADS = 8;
    private static final int WAITING_MAX = 256;
    private static final int ACCEPTED_MAX = 4_096;
    private static final Pattern TICKET = Pattern.compile("\\p{XDigit}{16,}");

    private final BoundedPool pool = new BoundedPool("steam", THREADS, WAITING_MAX);
    private final Map<Long, CredentialKey> accepted = Collections.synchronizedMap(new LinkedHashMap<>()
    {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<Long, CredentialKey> eldest)
        {
            return size() > ACCEPTED_MAX;
        }
    });
    private final Semaphore probe = new Semaphore(1);
    private final ServiceRequests requests;
    private final RefusedTokens refused;
    private final DatabasePassword key;
    private final String game;
    private final String url;

    SteamTickets(final SteamSettings settings, final EpochClock clock, final Consumer<String> warnings)
    {
        requests = new ServiceRequests("Steam", warnings);
        refused = new RefusedTokens("a ticket of Steam", clock, warnings);
        key = new DatabasePassword("accounts.steam.keyFile", settings.keyFile);
        if (TextFile.strip(key.get()).isEmpty())
        {
            throw ErrorCode.ISSUER_KEY_UNUSABLE.exception("accounts.steam.keyFile: " + settings.keyFile + " is empty");
        }
        // Without the identity, Steam would accept a ticket that the player has given to another service.
        game = "&appid=" + settings.appId + "&identity=" + URLEncoder.encode(settings.identity, StandardCharsets.UTF_8);
        url = settings.url.replaceFirst("/$", "") + "/ISteamUserAuth/AuthenticateUserTicket/v1/";
    }

    /** Steam may accept a ticket only once, so the further steps and the repeats of a call get the first verdict. */
    CompletableFuture<CredentialKey> verify(final Caller call, final String ticket)
    {
        final long request = Digests.of(Digests.of(call), Digests.of(ticket));
        final CredentialKey known = accepted.get(request);
        return known != null ? CompletableFuture.completedFuture(known) :
            ask(ticket).thenApply((user) -> accepted.computeIfAbsent(request, (same) -> user));
    }

    private CompletableFuture<CredentialKey> ask(final String ticket)
    {
        AccountRefusal.require(TICKET.matcher(ticket).matches(), RefusalCode.CREDENTIAL_MALFORMED);
        return pool.submit(() ->
        {
            // While Steam is away, one request waits for its timeout, and the others fail at once.
            final boolean isProbe = requests.isAway();
            AccountRefusal.require(!isProbe || probe.tryAcquire(), RefusalCode.ISSUER_AWAY);
            try
            {
                return userOf(requests.get(url + "?key=" +
                    URLEncoder.encode(TextFile.strip(key.get()), StandardCharsets.UTF_8) + game + "&ticket=" + ticket,
                    SteamTickets::verdictOf));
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
        return reply.path("response");
    }

    /** The user counts, and not the owner of the licence, so each member of a family has an account of its own. */
    private CredentialKey userOf(final JsonNode response)
    {
        final JsonNode verdict = response.path("params");
        final String steamId = verdict.path("steamid").asText();
        if (!"OK".equals(verdict.path("result").asText()) || !steamId.matches("\\d{1,20}"))
        {
            throw refused.refuse(RefusalCode.TOKEN_FOREIGN, "Steam replies with the error " +
                response.at("/error/errorcode").asText() + " " + response.at("/error/errordesc").asText());
        }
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
