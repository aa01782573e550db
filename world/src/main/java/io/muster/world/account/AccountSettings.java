package io.muster.world.account;

import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.world.mail.MailSettings;
import io.muster.world.sql.DatabaseUrl;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of the accounts of a world node. */
public final class AccountSettings
{
    private static final Pattern SQLITE_IN_STORE = Pattern.compile("sqlite:(.*/)store/[^/]+");

    private static final int MIB = 1 << 20;
    /** The part of the heap that hashes leave to the node, or half of a smaller heap. */
    private static final long HEAP_RESERVE_BYTES = 96 * MIB;
    /** A block of Argon2 has 1 KiB, and the headers of two objects. */
    private static final long BLOCK_BYTES = 1_088;

    public final Path erasureDir;

    final String passwordFile;
    final long tokenLifetimeMs;
    final int hashMemoryKib;
    final int hashIterations;
    final int hashThreads;
    final int hashesWaitingMax;
    final int networkFailuresMax;
    final int networkAccountsMax;
    final int networkMailsMax;
    final MailSettings mail;
    final List<IssuerSettings> issuers;
    final SteamSettings steam;

    private final String url;

    public AccountSettings(final Settings settings)
    {
        url = settings.text("accounts.url", null,
            "database of the accounts, in the forms of store.url");
        if (!url.isEmpty())
        {
            // A URL with a password is refused before the settings are printed.
            url().doubt().ifPresent((doubt) -> settings.warn(ErrorCode.VALUE_DOUBTFUL, "accounts.url", doubt));
        }
        passwordFile = settings.file("accounts.passwordFile", "", "file with the password of that database");
        final Matcher inStore = SQLITE_IN_STORE.matcher(String.valueOf(url));
        erasureDir = Path.of(settings.text("accounts.erasureDir",
            (inStore.matches() ? inStore.group(1) : "data/") + ErasureFiles.NAME,
            "directory of the deletions, bans and revocations that a restore must not undo; beside SQLite's store"));
        tokenLifetimeMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs("accounts.tokenLifetime", "720h", "1s",
            "8760h", "time after a login for which its token is valid"));
        hashMemoryKib = (int)(settings.bytes("accounts.hashMemory", "19m", "8k", "1g",
            "memory of one Argon2id hash of a password; the heap needs it for each thread") / 1024);
        hashIterations = settings.count("accounts.hashIterations", 2, 1, 100, "passes of an Argon2id hash");
        hashThreads = threadsThatFit(
            settings, settings.count("accounts.hashThreads", 2, 1, 256, "threads that hash passwords"));
        if (settings.lacksUnit("accounts.hashMemory") && hashMemoryKib <= 1024)
        {
            settings.warn(ErrorCode.VALUE_DOUBTFUL, "accounts.hashMemory", "a size without a unit counts bytes, so a" +
                " hash gets only " + hashMemoryKib + " KiB; the m of Argon2 counts KiB, so add the unit k");
        }
        hashesWaitingMax = settings.count("accounts.hashesWaitingMax", 64, 1, 4_096,
            "limit of passwords that wait for a thread; further ones are refused with AUTH_BUSY");
        networkFailuresMax = settings.count("accounts.networkFailuresMax", 100, 0, 100_000,
            "wrong passwords and Steam tickets of an address or IPv6 network in ten minutes; 0 for no limit");
        networkAccountsMax = settings.count("accounts.networkAccountsMax", 300, 0, 100_000,
            "new accounts of an address or IPv6 network in ten minutes; 0 for no limit, as for loopback addresses");
        networkMailsMax = settings.count("accounts.networkMailsMax", 30, 0, 100_000,
            "mails that an address or IPv6 network asks for in ten minutes; 0 for no limit, as for loopback addresses");
        mail = new MailSettings(settings);
        issuers = Stream.of(settings.commaSeparated("accounts.issuers", "",
            "names of the issuers of JWTs, separated by commas; each has settings below accounts.issuer.NAME")
            .split("[,\\s]+")).filter((name) -> !name.isEmpty()).map((name) -> new IssuerSettings(settings, name))
            .toList();
        settings.require(issuers.stream().map((it) -> it.issuer).distinct().count() == issuers.size(),
            "accounts.issuers: two names have the same issuer");
        steam = new SteamSettings(settings);
    }

    /** Otherwise anybody could end the node with an OutOfMemoryError, by logging in with a password. */
    private int threadsThatFit(final Settings settings, final int wanted)
    {
        final long heapBytes = Runtime.getRuntime().maxMemory();
        final long hashBytes = hashMemoryKib * BLOCK_BYTES;
        final long fitting = (heapBytes - Math.min(heapBytes / 2, HEAP_RESERVE_BYTES)) / hashBytes;
        // Some collectors report less than the flag.
        final String advice = "in a heap of " + heapBytes / MIB + " MiB; start the node with -Xmx" +
            (wanted * hashBytes + HEAP_RESERVE_BYTES) * 6 / 5 / MIB + "m, or lower accounts.hashMemory";
        if (fitting == 0)
        {
            throw ErrorCode.MEMORY_SHORT.exception("the hash of a password has no room " + advice);
        }
        if (fitting < wanted)
        {
            settings.warn(ErrorCode.VALUE_IGNORED, "accounts.hashThreads",
                "the node uses " + fitting + ", since more hashes have no room " + advice);
        }

        return (int)Math.min(wanted, fitting);
    }

    /** Returns the database of the accounts. */
    public DatabaseUrl url()
    {
        return DatabaseUrl.parse("accounts.url", url);
    }
}
