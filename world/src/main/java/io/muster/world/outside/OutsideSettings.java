package io.muster.world.outside;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;
import io.muster.node.settings.Settings;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;
import io.muster.node.text.WebUrls;
import io.muster.world.purchase.AppleStore;
import io.muster.world.purchase.GoogleStore;
import io.muster.world.purchase.PretendedStore;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import org.agrona.concurrent.EpochClock;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings for the hosts and the stores, and the reader of their file. */
public final class OutsideSettings
{
    private static final String SETTING = "services.secretsFile";
    /** The threads of one host or store, and the requests that wait for them. A further request is made later. */
    private static final int THREADS_MAX = 16;
    private static final int WAITING_MAX = 4_096;
    /** The spellings of settings and shells, and of Windows. */
    private static final Pattern VARIABLE =
        Pattern.compile("\\$\\{[^}]+}|(^|[ =/])(\\$[A-Z_][A-Z\\d_]{2,}|%[A-Z_]{3,}%)($|[ &/\\\\])");

    private final Map<String, Executor> pools = new ConcurrentHashMap<>();
    private final String path;
    private final boolean pretends;

    private record Contents(
        Map<String, ListedHosts.ListedHost> hosts, AppleStore.AppleApp apple, GoogleStore.GoogleApp google,
        boolean acceptsSandbox)
    {
    }

    public OutsideSettings(final Settings settings)
    {
        path = settings.file(SETTING, "", "file with the hosts that services may call, and the keys of app stores");
        pretends = settings.flag("services.pretendedStore", false,
            "accept receipts of the store that takes no money; true under dev, and never for real players");
    }

    /** @throws CodedException CONFIG_MISSING or CONFIG_MALFORMED. */
    public Outside open(final EpochClock clock, final Consumer<String> warnings)
    {
        final JsonFile file = new JsonFile(path, path.isEmpty() ? "{}" : SecretFile.text(SETTING, Path.of(path)));
        final Contents contents = file.as(Contents.class);
        file.values().forEach((it) -> require(file, it.pointer(), !VARIABLE.matcher(it.text()).find(),
            "a variable of the environment is not replaced in this file; write its value"));
        final Map<String, ListedHosts.ListedHost> hosts = Objects.requireNonNullElse(contents.hosts, Map.of());
        hosts.forEach((name, host) -> check(file, name, host));
        final Map<StoreName, Seller> sellers = new HashMap<>();
        if (pretends)
        {
            sellers.put(StoreName.PRETENDED, new PretendedStore());
        }
        if (contents.apple != null)
        {
            sellers.put(StoreName.APPLE, sellerOf(file, "/apple", () -> appleOf(file, contents, clock)));
        }
        if (contents.google != null)
        {
            sellers.put(StoreName.GOOGLE, sellerOf(file, "/google", () -> googleOf(file, contents, clock)));
        }
        return new Outside(
            new ListedHosts(hosts, this::poolOf, clock), new Sellers(sellers, this::poolOf, clock, warnings));
    }

    private static void check(final JsonFile file, final String name, final ListedHosts.ListedHost host)
    {
        final String place = "/hosts/" + name;
        require(file, place, name.matches("[a-z][a-z0-9-]{0,31}"), "a name has 1 to 32 of a-z 0-9 -, a letter first");
        requireSecure(file, place, host == null ? null : host.url());
        host.headers().forEach((header, value) -> require(file, place + "/headers",
            header.matches("[\\w-]+") && value != null && value.matches("[ -~]*"), "a header is one line of ASCII"));
    }

    private static Seller sellerOf(final JsonFile file, final String place, final Supplier<Seller> seller)
    {
        try
        {
            return seller.get();
        }
        catch (final IllegalArgumentException ex)
        {
            throw file.malformed(place + "/keyFile", ex.getMessage());
        }
    }

    private Seller appleOf(final JsonFile file, final Contents contents, final EpochClock clock)
    {
        final AppleStore.AppleApp app = contents.apple;
        require(file, "/apple", Stream.of(app.bundleId(), app.issuerId(), app.keyId(), app.keyFile(), app.rootFile())
            .allMatch(Objects::nonNull), "the keys bundleId, issuerId, keyId, keyFile and rootFile are needed");
        Stream.of(app.url(), app.sandboxUrl()).forEach((url) -> requireSecure(file, "/apple", url));
        try
        {
            final byte[] root = TextFile.bytes(beside(app.rootFile()), TextFile.SMALL_BYTES_MAX,
                ErrorCode.CONFIG_MISSING);
            return new AppleStore(app, SecretFile.text(SETTING, beside(app.keyFile())), (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(root)),
                contents.acceptsSandbox, clock);
        }
        catch (final CertificateException ex)
        {
            throw file.malformed("/apple/rootFile", "the file is no certificate");
        }
    }

    private Seller googleOf(final JsonFile file, final Contents contents, final EpochClock clock)
    {
        final GoogleStore.GoogleApp app = contents.google;
        require(file, "/google", app.keyFile() != null && app.packageName() != null &&
            app.packageName().matches("[\\w.]+"), "a packageName such as com.example.game and a keyFile are needed");
        final JsonNode account =
            new JsonFile(app.keyFile(), SecretFile.text(SETTING, beside(app.keyFile()))).as(JsonNode.class);
        requireSecure(file, "/google", app.url());
        require(file, "/google/keyFile", WebUrls.secureFaultOf(account.path("token_uri").asText()).isEmpty(),
            "the file is not the key of a service account in JSON");
        return new GoogleStore(app, account, contents.acceptsSandbox, clock);
    }

    private Path beside(final String name)
    {
        return Path.of(path).resolveSibling(name);
    }

    private static void requireSecure(final JsonFile file, final String place, final String url)
    {
        final String fault = WebUrls.secureFaultOf(Objects.requireNonNullElse(url, ""));
        require(file, place, fault.isEmpty(), "the url " + fault);
        require(file, place, !url.contains("#"), "the url must not have a #; write %23 for that character");
    }

    private static void require(final JsonFile file, final String place, final boolean holds, final String rule)
    {
        if (!holds)
        {
            throw file.malformed(place, rule);
        }
    }

    /** Idle threads end, so the pools need no closing. */
    private Executor poolOf(final String name)
    {
        return pools.computeIfAbsent(name, (same) ->
        {
            final ThreadPoolExecutor pool = new ThreadPoolExecutor(THREADS_MAX, THREADS_MAX, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING_MAX), (task) ->
                {
                    final Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
            pool.allowCoreThreadTimeOut(true);
            return pool;
        });
    }
}
