package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.account.Account;
import io.muster.world.account.AccountOperations;
import io.muster.world.account.AccountState;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static io.muster.world.operator.OperatorPages.await;

/** The commands that find, show and change accounts. */
public final class AccountPages
{
    private static final int PASSWORD_BYTES = 10;
    private static final int PAGE = 100;
    private static final int PAGE_MAX = 1_000;

    private final AccountOperations accounts;
    private final Profiles profiles;
    private final Holdings holdings;

    public AccountPages(final AccountOperations accounts, final Profiles profiles, final Store store)
    {
        this.profiles = profiles;
        this.accounts = accounts;
        holdings = new Holdings(store);
    }

    public void addTo(final OperatorPages pages)
    {
        pages.add("/accounts/find", this::find);
        pages.add("/accounts/list", this::list);
        pages.add("/accounts/names", this::names);
        pages.add("/accounts/show", this::show);
        pages.add("/accounts/documents", (arguments) -> holdings.documents(livingId(arguments)));
        pages.add("/accounts/friends", (arguments) -> holdings.friends(livingId(arguments), profiles));
        pages.add("/accounts/ledger", (arguments) -> holdings.ledger(livingId(arguments), arguments));
        pages.add("/accounts/grant", (arguments) -> holdings.grant(livingId(arguments), arguments));
        pages.add("/accounts/ban", this::ban);
        pages.add("/accounts/unban", (arguments) -> changed(accounts.unban(idOf(arguments)), "unbanned"));
        pages.add("/accounts/logout", (arguments) -> changed(accounts.logOut(idOf(arguments)), "logged out"));
        pages.add("/accounts/password", this::resetPassword);
        pages.add("/accounts/delete", this::delete);
        pages.add("/accounts/rename", (arguments) ->
            changed(accounts.rename(idOf(arguments), arguments.path("name").asText()), "renamed"));
        pages.add("/accounts/unlink", (arguments) ->
            changed(accounts.unlink(idOf(arguments), arguments.path("credentialId").asLong()), "unlinked"));
    }

    private ObjectNode find(final JsonNode arguments)
    {
        return pageOf(await(accounts.find(arguments.path("text").asText())));
    }

    private ObjectNode list(final JsonNode arguments)
    {
        final long limit = arguments.path("limit").asLong(PAGE);
        if (limit < 1 || limit > PAGE_MAX)
        {
            throw ErrorCode.OPTION_INVALID.exception("the limit is from 1 to " + PAGE_MAX + ", not " + limit);
        }
        final List<Account> found = await(accounts.list(arguments.path("after").asLong(), (int)limit + 1));
        return found.size() <= limit ? pageOf(found) :
            pageOf(found.subList(0, (int)limit)).put("next", Long.toString(found.get((int)limit - 1).id()));
    }

    private static ObjectNode pageOf(final List<Account> found)
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.putArray("items").addAll(found.stream().map(AccountPages::jsonOf).toList());
        return page;
    }

    private ObjectNode names(final JsonNode arguments)
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        await(profiles.byIds(Stream.of(arguments.path("ids").asText().split(",")).map(Long::valueOf).toList()))
            .forEach((id, profile) -> items.addObject().put("id", id).put("name", profile.name()));
        return page;
    }

    /** An account can be examined and banned while the store is away. */
    private ObjectNode show(final JsonNode arguments)
    {
        final Account account = await(accounts.describe(idOf(arguments)));
        try
        {
            return jsonOf(account).setAll(isLiving(account) ? holdings.summary(account.id()) : Holdings.none());
        }
        catch (final CodedException ex)
        {
            return jsonOf(account).put("storeProblem", OperatorPages.sentenceOf(ex));
        }
    }

    private ObjectNode ban(final JsonNode arguments)
    {
        final String reason = arguments.path("reason").asText();
        if (reason.isBlank())
        {
            throw ErrorCode.OPTION_INVALID.exception("a ban needs a reason");
        }
        try
        {
            return changed(accounts.ban(idOf(arguments), reason, arguments.path("untilMs").asLong()), "banned");
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage(), ex);
        }
    }

    /** The node draws the password, so that no password is part of a command line or of a request. */
    private ObjectNode resetPassword(final JsonNode arguments)
    {
        final byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        final String password = HexFormat.of().formatHex(random);
        return changed(accounts.setPassword(idOf(arguments), password, arguments.path("keepCredentials").asBoolean()),
            "password reset").put("password", password);
    }

    private ObjectNode delete(final JsonNode arguments)
    {
        final Account account = await(accounts.delete(idOf(arguments)));
        return resultOf(account, account.state() == AccountState.DELETED ? "deleted" : "deleting");
    }

    private static ObjectNode changed(final CompletableFuture<Account> change, final String outcome)
    {
        return resultOf(await(change), outcome);
    }

    private static ObjectNode resultOf(final Account account, final String outcome)
    {
        return JsonNodeFactory.instance.objectNode().put("id", account.id()).put("outcome", outcome);
    }

    /** The store accepts any owner, so the database of accounts must confirm the id first. */
    private long livingId(final JsonNode arguments)
    {
        return livingId(accounts, arguments);
    }

    static long livingId(final AccountOperations accounts, final JsonNode arguments)
    {
        final Account account = await(accounts.describe(idOf(arguments)));
        if (!isLiving(account))
        {
            throw OperatorPages.errorOf(RefusalCode.OWNER_DELETED);
        }
        return account.id();
    }

    private static boolean isLiving(final Account account)
    {
        return account.state() == AccountState.ACTIVE || account.state() == AccountState.BANNED;
    }

    private static long idOf(final JsonNode arguments)
    {
        return arguments.path("id").asLong();
    }

    private static ObjectNode jsonOf(final Account account)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", account.id())
            .put("name", account.name()).put("state", account.state().name().toLowerCase(Locale.ROOT))
            .put("createdMs", account.createdMs()).put("lastLoginMs", account.lastLoginMs())
            .put("isEmailVerified", account.isEmailVerified());
        if (account.state() == AccountState.BANNED)
        {
            json.put("banReason", account.banReason()).put("banUntilMs", account.banUntilMs());
        }
        final ArrayNode credentials = json.putArray("credentials");
        account.credentials().forEach((credential) -> credentials.addObject().put("id", credential.id())
            .put("kind", credential.kind().name().toLowerCase(Locale.ROOT)).put("issuer", credential.issuer())
            .put("subject", masked(credential.subject())).put("createdMs", credential.createdMs()));
        return json;
    }

    /** Keeps enough for a player to recognize: the first letter and the domain of an address, or else the end. */
    static String masked(final String subject)
    {
        final int at = subject.lastIndexOf('@');
        if (at > 0)
        {
            return subject.substring(0, subject.offsetByCodePoints(0, 1)) + "***" + subject.substring(at);
        }
        final int shown = Math.min(4, subject.codePointCount(0, subject.length()) / 3);
        return subject.isEmpty() ? "" : "***" + subject.substring(subject.offsetByCodePoints(subject.length(), -shown));
    }
}
