package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.request.InstanceOptions;
import io.muster.client.state.Identity;
import io.muster.client.store.PlayerStore;
import io.muster.codecs.RefusalCode;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.game.samples.HeroHall;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Accounts and the store from the SDK to the databases. Each test has accounts of its own, since they stay. */
@OnSharedCluster
class AccountsAndStoreTest
{
    private static final String PASSWORD = "tangerine-lighthouse-41";
    private static final List<String> ADDRESSES = List.of("linnea@example.com", "LINNEA@example.com");
    private static final String NEW_PASSWORD = "marzipan-submarine-87";

    private final Operator operator;
    private final TestCluster players;

    AccountsAndStoreTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldKeepTheNameCoinsAndDocumentsOfAnAccountThatLogsOut()
    {
        final Credential device = Credential.device(Credential.newDeviceSecret());
        final TestPlayer first = create(device, "Ingrid");
        final long accountId = first.player().account().id();
        first.player().rooms().create("hero-hall", InstanceOptions.DEFAULT.joinData(utf8("Conan")));
        players.await(() -> first.shown().equals("Conan has level 1"), first);
        first.player().input(new UnsafeBuffer(utf8("train")), 0, "train".length());
        players.await(() -> first.shown().startsWith("Conan has level 2"), first);
        players.logOut();

        assertEquals(RefusalCode.NAME_TAKEN, refusalOf(players.attempt("visitor", (it) -> it.login("INGRID"))));
        final Player again = players.attempt("Ingrid", (it) -> it.account().login(device)).player();

        assertEquals(accountId, again.account().id());
        assertEquals(Map.of("coins", 1L), resultOf(again.store().balances()));
        assertEquals("Conan", resultOf(again.store().list(HeroHall.HEROES)).get(0).name());
        assertEquals(Optional.empty(), resultOf(again.store().rating("connect-four")));
        final PlayerStore visitor = players.login("Jonas").player().store();
        assertEquals("2", resultOf(visitor.read(accountId, HeroHall.HEROES, "Conan")).orElseThrow().text());

        final String remove = "account remove-document Ingrid ";
        assertTrue(operator.execute(remove + HeroHall.NOTES + " diary").hasError(ErrorCode.OPTION_INVALID));
        operator.run(remove + HeroHall.HEROES + " Conan --reason reported");
        assertEquals(Optional.empty(), resultOf(visitor.read(accountId, HeroHall.HEROES, "Conan")));
    }

    @Test
    void shouldStoreTheDocumentsOfAPlayerAndNameTheCauseOfEachRefusal()
    {
        final Player owner = create(Credential.device(Credential.newDeviceSecret()), "").player();
        final PlayerStore store = owner.store();
        final PlayerStore visitor = players.login("Karla").player().store();
        final byte[] contents = new byte[32 * 1024];
        new Random(1).nextBytes(contents);

        final long version = resultOf(store.write(HeroHall.NOTES, "map'; --", PlayerStore.ABSENT, contents));

        assertRefused(RefusalCode.VERSION_CONFLICT, store.write(HeroHall.NOTES, "map'; --", version + 1, utf8("x")));
        assertRefused(RefusalCode.DOCUMENT_TOO_LARGE, store.write(HeroHall.NOTES, "long", 0, new byte[40_000]));
        assertRefused(RefusalCode.COLLECTION_READ_ONLY, store.write(HeroHall.HEROES, "Conan", 0, utf8("99")));
        assertRefused(RefusalCode.COLLECTION_UNKNOWN, store.read("nowhere", "map"));
        assertRefused(RefusalCode.OWNER_FOREIGN, visitor.read(owner.account().id(), HeroHall.NOTES, "map'; --"));
        assertRefused(RefusalCode.ACCOUNT_REQUIRED, visitor.balances());
        assertArrayEquals(contents, resultOf(store.read(HeroHall.NOTES, "map'; --")).orElseThrow().contents());
        resultOf(store.delete(HeroHall.NOTES, "map'; --", version));
        assertEquals(List.of(), resultOf(store.list(HeroHall.NOTES)));
    }

    @Test
    void shouldChangeCredentialsAndWriteNoSecretToAnyFile()
    {
        final String deviceSecret = "device-secret-of-this-test-alone";
        final TestPlayer guest = create(Credential.device(utf8(deviceSecret)), "Linnea");
        final Identity identity = players.identity(guest);
        final Credential email = Credential.email("linnea@example.com", PASSWORD);
        assertEquals(2, resultOf(guest.player().account().link(email)).credentials().size());

        resultOf(guest.player().account().changePassword(PASSWORD, NEW_PASSWORD));

        assertEquals(RefusalCode.ACCOUNT_LOGGED_OUT, refusalOf(guest));
        final TestPlayer outdated = players.attempt("old", (it) -> it.account().login(email));
        assertEquals(RefusalCode.CREDENTIAL_WRONG, refusalOf(outdated));
        final TestPlayer back =
            players.attempt("new", (it) -> it.account().login(Credential.email("LINNEA@example.com", NEW_PASSWORD)));
        assertEquals(identity.accountId(), back.player().account().id());
        resultOf(back.player().account().delete());
        assertEquals(RefusalCode.OWNER_DELETED, refusalOf(back));

        // The capture of a session node has this later login, so the search can find what the capture contains.
        players.login("Lastborn");
        players.await(() -> !filesWith("session-", List.of("Lastborn")).isEmpty());
        Await.until(Operator.COMMAND_S, () -> filesWith("", ADDRESSES).toString(),
            () -> filesWith("", ADDRESSES).isEmpty());
        assertEquals(List.of(), filesWith("", List.of(PASSWORD, NEW_PASSWORD, deviceSecret,
            latin(identity.tokenBytes()), latin(identity.keyBytes()))));
    }

    @Test
    void shouldTellAPlayerTheReasonOfItsBan()
    {
        final TestPlayer player = create(Credential.device(Credential.newDeviceSecret()), "Mallory");

        operator.run("account ban " + player.player().account().id() + " --reason cheating --for 1h --yes");

        assertEquals(RefusalCode.ACCOUNT_BANNED, refusalOf(player));
        assertEquals("cheating", player.player().account().refusal().orElseThrow().detail());
        assertNotEquals(0, player.player().account().refusal().orElseThrow().untilMs());
    }

    @Test
    void shouldShowTheCoinsOfADeviceToTheClientForBrowsers(@TempDir final Path folder)
    {
        MusterProcess.assumeInstalled("node");
        final String secret = "device-secret-of-a-browser";
        final long accountId = create(Credential.device(utf8(secret)), "Nadia").player().account().id();
        players.logOut();
        operator.run("account grant " + accountId + " coins=7");
        final Path root = Path.of(System.getProperty("muster.root"));
        final NodeSpec node = operator.cluster().nodes(ProcessKind.SESSION).get(0).spec();

        final MusterProcess script = MusterProcess.start(folder, List.of("node",
            root.resolve("failover-tests/src/test/js/balances.mjs").toString(),
            root.resolve("codecs/src/main/sbe/muster.xml").toString(),
            "ws://" + node.host() + ":" + node.webSocketPort() + "/play", secret)).awaitEnd(60);

        assertEquals(accountId + " 7", script.out().strip(), script::text);
    }

    private TestPlayer create(final Credential credential, final String name)
    {
        final TestPlayer player = players.login(name, credential);
        assertEquals(Optional.empty(), player.player().account().refusal());
        return player;
    }

    private RefusalCode refusalOf(final TestPlayer player)
    {
        players.await(() -> player.player().state() == PlayerState.CLOSED, player);
        return player.player().account().refusal().orElseThrow().code();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }

    private void assertRefused(final RefusalCode code, final CompletableFuture<?> call)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> resultOf(call)).getCause();
        assertEquals(code, ((CallRefusedException)cause).code());
    }

    private List<Path> filesWith(final String partOfPath, final List<String> texts)
    {
        try (Stream<Path> files = Files.walk(operator.folder()))
        {
            return files.filter((file) -> Files.isRegularFile(file) && file.toString().contains(partOfPath))
                .filter((file) -> contains(file, texts)).toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static boolean contains(final Path file, final List<String> texts)
    {
        try
        {
            return texts.stream().anyMatch(latin(Files.readAllBytes(file))::contains);
        }
        catch (final NoSuchFileException deleted)
        {
            return false;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static String latin(final byte[] bytes)
    {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] utf8(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
