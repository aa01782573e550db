package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class PasswordsTest
{
    /** A test vector of the reference implementation of Argon2. */
    @Test
    void shouldAgreeWithTheReferenceImplementation()
    {
        final String phc = "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4";
        final PasswordHash stored = PasswordHash.parse(phc);
        assertEquals(phc, stored.with(bytes("password")).toPhc());
        assertFalse(stored.matches(stored.with(bytes("Password"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "seven 7", "äöüßéèñ", "PASSWORD", "P@ssw0rd1!", "12345678", "qwertyuiop", "abababab"})
    void shouldRefuseShortAndCommonPasswords(final String password)
    {
        assertEquals(RefusalCode.PASSWORD_WEAK, refusalOf(bytes(password)));
    }

    @Test
    void shouldCountCharactersAndNotBytes()
    {
        PasswordRules.check(bytes("äöüßéèñç"));
        PasswordRules.check(bytes("🎲".repeat(127) + "x"));
        assertEquals(RefusalCode.PASSWORD_WEAK, refusalOf(bytes("🎲".repeat(128) + "x")));
        assertEquals(RefusalCode.CREDENTIAL_MALFORMED, refusalOf(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, -1}));
    }

    @Test
    void shouldRefuseAtOnceWhenThePoolIsFull()
    {
        final CompletableFuture<String> slowHash = new CompletableFuture<>();
        try (BoundedPool pool = new BoundedPool("test", 1, 1))
        {
            pool.submit(slowHash::join);
            final CompletableFuture<String> waiting = pool.submit(() -> "second");
            assertEquals(RefusalCode.AUTH_BUSY,
                pool.submit(() -> "third").handle((result, error) -> AccountRefusal.of(error).code()).getNow(null));
            slowHash.complete("first");
            assertEquals("second", waiting.join());
        }
    }

    @Test
    void shouldLeaveRoomForOtherNetworksWhileOneFloodsThePool()
    {
        final Caller flooder = new Caller(11, 1, 1, 0, 0, 0xC000_0201L, 0);
        final Caller other = new Caller(11, 2, 1, 0, 0, 0xC000_0202L, 0);
        final CompletableFuture<String> slowHash = new CompletableFuture<>();
        try (BoundedPool pool = new BoundedPool("test", 1, 4))
        {
            final List<CompletableFuture<String>> flood =
                Stream.generate(() -> pool.submit(flooder, slowHash::join)).limit(10).toList();
            final CompletableFuture<String> login = pool.submit(other, () -> "other");
            slowHash.complete("done");

            assertEquals("other", login.join());
            assertEquals(8, flood.stream()
                .map((it) -> it.exceptionally((error) -> AccountRefusal.of(error).getMessage()).join())
                .filter("AUTH_BUSY"::equals).count());
            assertEquals("later", pool.submit(flooder, () -> "later").join());
        }
    }

    private static RefusalCode refusalOf(final byte[] password)
    {
        return assertThrows(AccountRefusal.class, () -> PasswordRules.check(password)).code();
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
