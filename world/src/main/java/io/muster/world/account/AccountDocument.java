package io.muster.world.account;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** All rows of one account, as Couchbase stores them. A change of a name here needs a new version of the schema. */
@JsonAutoDetect(fieldVisibility = Visibility.ANY, getterVisibility = Visibility.NONE,
    isGetterVisibility = Visibility.NONE)
final class AccountDocument
{
    /** Numbers with 64 significant bits are texts, because tools that read JSON would round them. */
    private static final ObjectMapper JSON =
        new ObjectMapper().registerModule(new SimpleModule().addSerializer(long.class, ToStringSerializer.instance));

    /** The columns of {@code accounts}, and the numbers. Empty in a document that only makes a creation fail. */
    final Map<String, String> columns = new TreeMap<>();
    final List<AccountRows.CredentialRow> credentials = new ArrayList<>();
    final List<AccountRows.TokenRow> tokens = new ArrayList<>();
    final List<AccountRows.GuessRow> guesses = new ArrayList<>();
    final List<AccountRows.CodeRow> codes = new ArrayList<>();

    /** Left out while empty, since release 0.5 refuses a name that it does not know. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    final List<AccountRows.PendingEvent> events = new ArrayList<>();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    final List<AccountRows.FormerRow> formers = new ArrayList<>();
    long verifiedCredentialId;
    /** The code of the revocation that waits for the master, or null. */
    RefusalCode revocation;
    long renamedMs;
    boolean isDeleting;
    long heldUntilMs;

    /** @param json null for a document that does not exist. */
    static AccountDocument of(final JsonNode json)
    {
        return json == null ? new AccountDocument() : JSON.convertValue(json, AccountDocument.class);
    }

    JsonNode toJson()
    {
        return JSON.valueToTree(this);
    }

    /** Returns the account, or null. */
    AccountRow row()
    {
        return columns.isEmpty() ? null : new AccountRow(number("id"), columns.get("name"),
            new NameKey(number("name_high"), number("name_low")), columns.get("password"), (int)number("key_epoch"),
            number("logins"), number("created_ms"), number("last_login_ms"), number("created_call"),
            number("last_call"), number("ban_until_ms"), columns.getOrDefault("ban_reason", ""),
            number("deleted_ms") != 0);
    }

    long number(final String column)
    {
        return Long.parseLong(columns.getOrDefault(column, "0"));
    }

    boolean hasPendingWork()
    {
        return revocation != null || renamedMs != 0 || isDeleting || !events.isEmpty();
    }

    /** Returns the earliest time at which a former address or a closed account ends, or {@link Long#MAX_VALUE}. */
    long expiryMs()
    {
        final long deletionMs = number(AccountNumber.DELETION_MS.name());
        return formers.stream().filter(AccountRows.FormerRow::isAddress).mapToLong(AccountRows.FormerRow::untilMs)
            .reduce(deletionMs == 0 ? Long.MAX_VALUE : deletionMs, Math::min);
    }

    /** Returns the keys of the documents that give this account its name and its credentials. */
    Set<String> claims()
    {
        final Set<String> keys = new TreeSet<>();
        credentials.forEach((credential) -> keys.add(claimOf(credential.key())));
        if (columns.containsKey("name_high"))
        {
            keys.add(claimOf(row().nameKey()));
        }
        return keys;
    }

    static String keyOf(final long id)
    {
        return "muster:account:" + id;
    }

    static String claimOf(final CredentialKey key)
    {
        return "muster:credential:" + key.digest();
    }

    static String formerKeyOf(final String digest)
    {
        return "muster:former:" + digest;
    }

    static String claimOf(final NameKey name)
    {
        return "muster:name:" + name.high() + ":" + name.low();
    }
}
