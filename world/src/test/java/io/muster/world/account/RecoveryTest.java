package io.muster.world.account;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.platform.FileModes;
import io.muster.world.account.AccountNode.Answer;
import io.muster.world.link.Outbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.codecs.CredentialKind.DEVICE;
import static io.muster.codecs.CredentialKind.EMAIL;
import static io.muster.codecs.CredentialKind.JWT;
import static io.muster.codecs.RefusalCode.MAIL_SENT;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.TOKEN_EXPIRED;
import static io.muster.world.account.AccountFixture.PASSWORD;
import static io.muster.world.account.AccountFixture.secretOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each way into an account against each way of recovery, as in the table of the reference. */
class RecoveryTest
{
    private static final String ADA = "ada@example.org";
    private static final String OLD = "ada@old.example.org";
    private static final String EVE = "eve@example.org";
    private static final String SECRET = "a shared secret of more than 32 bytes";
    private static final String NEW_PASSWORD = "another long password";

    @TempDir
    private Path directory;
    private AccountFixture world;
    private AccountNode node;
    private int codes;

    @BeforeEach
    void start() throws IOException
    {
        final Path secret = directory.resolve("secret");
        FileModes.createFile(secret, FileModes.PRIVATE_FILE);
        world = new AccountFixture(AccountFixture.sqlite(directory));
        node = world.start("mail.url", "print", "issuers", "studio", "issuer.studio.issuer", "studio",
            "issuer.studio.audience", "game", "issuer.studio.secretFile", Files.writeString(secret, SECRET).toString());
    }

    @AfterEach
    void stop()
    {
        world.close();
    }

    @ParameterizedTest
    @CsvSource({
        "logout,          password address own-device other-device early-link late-link former-address",
        "password change, address own-device early-link late-link former-address",
        "mailed reset,    address early-link former-address",
        "former address,  early-link former-address",
        "operator,        ''",
        "operator keeps,  address own-device other-device early-link late-link former-address" })
    void shouldLeaveOnlySomeWaysIn(final String recovery, final String expected) throws JOSEException
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final String usedJwt = jwt("early", true);
        expect(NONE, world.link(ada, JWT, "", usedJwt));
        replaceAddress(ada, OLD);
        replaceAddress(ada, ADA);
        expect(NONE, world.link(ada, DEVICE, "", secretOf("thief")));
        expect(NONE, world.link(ada, JWT, "", jwt("late", true)));
        final String unusedJwt = jwt("early", true);
        final String oldCode = askForReset();
        pass(1);

        switch (recovery)
        {
            case "logout" -> expect(NONE, world.logOutEverywhere(ada));
            case "password change" -> expect(NONE, world.changePassword(ada, PASSWORD, NEW_PASSWORD));
            case "mailed reset" -> expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD));
            case "former address" -> expect(NONE, world.reset(OLD, askForReset(OLD), NEW_PASSWORD));
            default -> node.accounts.operations()
                .setPassword(ada.accountId(), NEW_PASSWORD, recovery.endsWith("keeps")).join();
        }

        pass(1);
        final Map<String, Outbox.Encoding> ways = new LinkedHashMap<>();
        ways.put("token", world.token(ada));
        ways.put("used-jwt", loginBy(usedJwt));
        ways.put("unused-jwt", loginBy(unusedJwt));
        ways.put("old-code", world.reset(ADA, oldCode, NEW_PASSWORD));
        ways.put("password", world.login(EMAIL, false, "", ADA, PASSWORD));
        ways.put("address", world.login(EMAIL, false, "", ADA, recovery.equals("logout") ? PASSWORD : NEW_PASSWORD));
        ways.put("own-device", world.login(DEVICE, false, "", "", secretOf("phone")));
        ways.put("other-device", world.login(DEVICE, false, "", "", secretOf("thief")));
        ways.put("early-link", loginBy(jwt("early", true)));
        ways.put("late-link", loginBy(jwt("late", true)));
        final String open = ways.keySet().stream().filter((it) -> node.ask(ways.get(it)).code() == NONE)
            .collect(Collectors.joining(" "));
        pass(3_600);
        assertEquals(expected, open + (getsReset(OLD) ? " former-address" : ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldEndTheLaterAddressesOfAThiefButNotTheEarlierOneOfTheOwner(final boolean isByReset)
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        List.of(OLD, ADA, EVE, "eve@later.example.org").forEach((it) -> replaceAddress(ada, it));
        pass(3_600);
        final String thiefsCode = askForReset(EVE);

        if (isByReset)
        {
            expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD));
        }
        else
        {
            replaceAddress(ada, ADA);
        }

        expect(RefusalCode.MAIL_CODE_WRONG, world.reset(EVE, thiefsCode, PASSWORD));
        assertEquals(
            List.of(OLD, ADA), Stream.of(OLD, ADA, EVE, "eve@later.example.org").filter(this::getsReset).toList());
    }

    @Test
    void shouldLetNoThiefBlockTheResetByAFormerAddress()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        replaceAddress(ada, ADA);
        for (int i = 0; i <= FormerCredentials.KEPT_MAX; i++)
        {
            pass(3_600);
            replaceAddress(ada, i + EVE);
        }
        final long decoy = expect(NONE, world.login(EMAIL, true, "Decoy", ADA, PASSWORD)).accountId();
        IntStream.range(1, MailedCodes.HOURLY_MAX).forEach((i) -> askForReset(FormerCredentials.KEPT_MAX + EVE));
        final String code = askForReset();
        expect(NONE, world.changePassword(ada, PASSWORD, "the password of the thief"));

        assertEquals(ada.accountId(), expect(NONE, world.reset(ADA, code, NEW_PASSWORD)).accountId());

        assertEquals(ada.accountId(), expect(NONE, world.login(EMAIL, false, "", ADA, NEW_PASSWORD)).accountId());
        assertEquals(decoy, expect(NONE, world.password("Decoy", PASSWORD)).accountId());
        expect(RefusalCode.MAIL_CODE_WRONG, world.reset(ADA, code, PASSWORD));
    }

    @Test
    void shouldResetTheAccountToWhichAnAddressHasMovedWithAProof()
    {
        final Answer first = expect(NONE, world.device("phone", "Ada"));
        final Answer second = expect(NONE, world.device("tablet", "Bob"));
        List.of(ADA, OLD).forEach((it) -> replaceAddress(first, it));
        replaceAddress(second, ADA);

        assertEquals(second.accountId(), expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD)).accountId());
    }

    @Test
    void shouldKeepOnlyAVerifiedAddressAndOnlyForThePeriod()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, EMAIL, OLD, PASSWORD));
        List.of(ADA, EVE).forEach((it) -> replaceAddress(ada, it));
        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS - 2_000);
        assertFalse(getsReset(OLD));
        final String code = askForReset();

        pass(1);

        expect(RefusalCode.MAIL_CODE_WRONG, world.reset(ADA, code, NEW_PASSWORD));
        assertFalse(getsReset(ADA));
        node.sweep();
        assertEquals(0, world.count("account_formers"));
    }

    @Test
    void shouldUndoTheDeletionByAThiefWhoHasRemovedTheAddress()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        replaceAddress(ada, ADA);
        unlinkAddress(ada);
        expect(NONE, world.delete(ada));

        assertEquals(ada.accountId(), expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD)).accountId());

        expect(TOKEN_EXPIRED, world.device("phone", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldLetAnOperatorFinishOrUndoTheDeletionOfAPlayer(final boolean isUndone)
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        replaceAddress(ada, ADA);
        expect(NONE, world.delete(ada));
        assertTrue(node.warnings.getLast().contains("To undo that, reset the password"), node.warnings::toString);
        final AccountOperations operator = node.accounts.operations();

        (isUndone ? operator.setPassword(ada.accountId(), NEW_PASSWORD) : operator.delete(ada.accountId())).join();

        assertFalse(getsReset(ADA));
        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS);
        node.sweep();
        expect(isUndone ? NONE : RefusalCode.CREDENTIAL_WRONG, world.password("Ada", NEW_PASSWORD));
    }

    @Test
    void shouldUndoTheDeletionOfAMutedAccountAndStillHoldItsDevice()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        replaceAddress(ada, ADA);
        expect(NONE, AccountContract.muted(AccountRow.FOREVER, world.delete(ada)));
        expect(RefusalCode.ACCOUNT_BANNED, world.device("phone", ""));

        assertEquals(ada.accountId(), expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD)).accountId());
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldFreeAnUnlinkedDeviceOnlyIfNobodyLogsInAfterItsRefusal(final boolean logsIn)
    {
        final long id = expect(NONE, world.device("phone", "Ada")).accountId();
        node.accounts.operations().setPassword(id, NEW_PASSWORD).join();
        world.nowMs.addAndGet(10 * FormerCredentials.PERIOD_MS);
        expect(TOKEN_EXPIRED, world.device("phone", ""));
        world.nowMs.addAndGet(FormerCredentials.PERIOD_MS - 1);
        expect(TOKEN_EXPIRED, world.device("phone", ""));
        if (logsIn)
        {
            expect(NONE, world.password("Ada", NEW_PASSWORD));
        }

        pass(1);

        assertNotEquals(id, expect(logsIn ? TOKEN_EXPIRED : NONE, world.device("phone", "")).accountId());
    }

    @Test
    void shouldLetTheOwnerLinkAnUnlinkedDeviceAgainAndHandItOver()
    {
        final long id = expect(NONE, world.device("phone", "Ada")).accountId();
        node.accounts.operations().setPassword(id, NEW_PASSWORD).join();
        final Answer ada = expect(NONE, world.password("Ada", NEW_PASSWORD));

        final Credential device = expect(NONE, world.link(ada, DEVICE, "", secretOf("phone"))).credentials().stream()
            .filter((it) -> it.kind() == DEVICE).findFirst().orElseThrow();

        assertEquals(id, expect(NONE, world.device("phone", "")).accountId());
        expect(NONE, world.unlink(ada, device));
        assertNotEquals(id, expect(NONE, world.device("phone", "")).accountId());
    }

    @Test
    void shouldRemoveTheLoginOfAThiefWhoHasLinkedTheAddressAgain() throws JOSEException
    {
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD));
        verify(ada);
        final Credential address = expect(NONE, world.link(ada, JWT, "", jwt("eve", true))).credentials().stream()
            .filter((it) -> it.kind() == EMAIL).findFirst().orElseThrow();
        pass(1);
        expect(NONE, world.unlink(ada, address));
        expect(NONE, world.link(ada, EMAIL, ADA, PASSWORD));

        expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD));

        pass(1);
        expect(RefusalCode.ACCOUNT_UNKNOWN, loginBy(jwt("eve", true)));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldKeepTheDeviceOfAGuestWhoHasReconnectedUnlessItMayBeAnother(final boolean hasThief)
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        expect(NONE, world.link(ada, EMAIL, ADA, PASSWORD));
        expect(NONE, world.link(ada, DEVICE, "", secretOf("thief")));
        if (hasThief)
        {
            expect(NONE, world.login(DEVICE, false, "", "", secretOf("thief")));
        }

        expect(NONE, world.changePassword(ada.resumed(), PASSWORD, NEW_PASSWORD));

        expect(hasThief ? RefusalCode.ACCOUNT_UNKNOWN : NONE, world.login(DEVICE, false, "", "", secretOf("phone")));
        expect(RefusalCode.ACCOUNT_UNKNOWN, world.login(DEVICE, false, "", "", secretOf("thief")));
    }

    @Test
    void shouldEndTheJwtsOfAnIssuerWhoseClockIsAhead() throws JOSEException
    {
        pass(30);
        final String older = jwt("ada", true);
        pass(1);
        final String newer = jwt("ada", true);
        pass(-31);
        expect(NONE, world.login(JWT, true, "Ada", "", older));

        expect(NONE, world.logOutEverywhere(expect(NONE, loginBy(newer))));

        List.of(older, newer).forEach((it) -> expect(TOKEN_EXPIRED, loginBy(it)));
    }

    @Test
    void shouldRemoveTheLoginsOfAStrangerWhoHasSignedUpWithTheAddress() throws JOSEException
    {
        final Answer stranger = expect(NONE, world.login(EMAIL, true, "Eve", ADA, PASSWORD));
        expect(NONE, world.link(stranger, JWT, "", jwt("eve", true)));
        pass(1);

        expect(NONE, world.reset(ADA, askForReset(), NEW_PASSWORD));

        pass(1);
        expect(RefusalCode.ACCOUNT_UNKNOWN, loginBy(jwt("eve", true)));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldJudgeAJwtByItsAge(final boolean hasIssueTime) throws JOSEException
    {
        final String first = jwt("ada", hasIssueTime);
        assertFalse(expect(NONE, world.login(JWT, true, "Ada", "", first)).isStale());

        pass(302);
        final Answer late = expect(NONE, loginBy(first));
        assertTrue(late.isStale());
        expect(TOKEN_EXPIRED, world.confirm(late, JWT, "", first));
        final String second = jwt("ada", hasIssueTime);
        expect(NONE, world.confirm(late, JWT, "", second));

        expect(NONE, world.logOutEverywhere(late));
        expect(TOKEN_EXPIRED, loginBy(second));
        pass(1);
        assertFalse(expect(NONE, loginBy(jwt("ada", hasIssueTime))).isStale());
        List.of(first, second).forEach((it) -> expect(TOKEN_EXPIRED, loginBy(it)));
    }

    @Test
    void shouldJudgeAShortJwtWithoutIssueTimeByTheStartOfItsValidity() throws JOSEException
    {
        final String stolen = signed(claims("ada", 600).notBeforeTime(new Date(world.nowMs.get() + 30_000)));
        expect(NONE, world.logOutEverywhere(expect(NONE, world.login(JWT, true, "Ada", "", jwt("ada", false)))));
        pass(61);

        final String fresh = signed(claims("ada", 600).notBeforeTime(new Date(world.nowMs.get())));

        assertFalse(expect(NONE, loginBy(fresh)).isStale());
        expect(TOKEN_EXPIRED, loginBy(stolen));
        expect(TOKEN_EXPIRED, loginBy(signed(claims("ada", 600))));
    }

    @Test
    void shouldTellTheVerifiedAddressOfItsRemovalEvenBeyondTheLimit()
    {
        final Answer ada = expect(NONE, world.device("phone", "Ada"));
        final Credential address = expect(NONE, world.link(ada, EMAIL, ADA, PASSWORD)).credentials().stream()
            .filter((it) -> it.kind() == EMAIL).findFirst().orElseThrow();
        verify(ada);
        expect(NONE, world.link(ada, DEVICE, "", secretOf("thief")));
        IntStream.range(0, ChangeNotices.HOURLY_MAX).forEach((i) -> expect(NONE, world.rename(ada, "Eve" + i)));

        expect(NONE, world.unlink(ada, address));
        expect(NONE, world.link(ada, EMAIL, "eve@example.org", PASSWORD));

        final List<String> notices = node.warnings.stream().filter((it) -> it.contains("was changed:")).toList();
        assertEquals(ChangeNotices.HOURLY_MAX + 1, notices.size());
        assertTrue(notices.getFirst().matches("mail to " + ADA + ".*A device was added.*"), notices::toString);
        assertTrue(notices.getLast().matches("mail to " + ADA + ".*was removed.*within 7 days.*"), notices::toString);
        assertTrue(notices.getLast().contains("The id of the account is " + ada.accountId()), notices::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldLeaveTheAddressOfADeletedAccountInNoFile(final boolean isByPlayer)
    {
        final Answer ada = expect(NONE, world.login(EMAIL, true, "Ada", ADA, PASSWORD));
        verify(ada);
        assertTrue(hasInFiles(ADA));

        if (isByPlayer)
        {
            expect(NONE, world.delete(ada));
        }
        else
        {
            node.accounts.operations().delete(ada.accountId()).join();
        }

        Await.until(60, () -> "a clean file", () -> node.sweep() != null && !hasInFiles(ADA));
    }

    /** Another process reads, since closing a file here would release the locks of SQLite. */
    private boolean hasInFiles(final String text)
    {
        return assertDoesNotThrow(() ->
            new ProcessBuilder("grep", "-rqaF", text, directory.toString()).start().waitFor() == 0);
    }

    private void verify(final Answer login)
    {
        pass(1);
        expect(NONE, world.verify(login, null));
        expect(NONE, world.verify(login, node.mailedCode(++codes)));
    }

    private void replaceAddress(final Answer login, final String address)
    {
        unlinkAddress(login);
        expect(NONE, world.link(login, EMAIL, address, PASSWORD));
        verify(login);
    }

    private void unlinkAddress(final Answer login)
    {
        expect(NONE, world.describe(login)).credentials().stream().filter((it) -> it.kind() == EMAIL)
            .forEach((it) -> expect(NONE, world.unlink(login, it)));
    }

    private String askForReset()
    {
        return askForReset(ADA);
    }

    private String askForReset(final String address)
    {
        expect(MAIL_SENT, world.forgot(address));
        return node.mailedCode(++codes);
    }

    /** SQLite has one writer, so a later write shows that the request is done. */
    private boolean getsReset(final String address)
    {
        node.warnings.clear();
        codes = 0;
        expect(MAIL_SENT, world.forgot(address));
        expect(NONE, world.device("bystander", ""));
        return node.warnings.removeIf((it) -> it.startsWith("mail to " + address + ": Choose"));
    }

    private void pass(final int seconds)
    {
        world.nowMs.addAndGet(1_000L * seconds);
    }

    private String jwt(final String subject, final boolean hasIssueTime) throws JOSEException
    {
        return signed(claims(subject, 1_800).issueTime(hasIssueTime ? new Date(world.nowMs.get()) : null));
    }

    private JWTClaimsSet.Builder claims(final String subject, final int lifeSeconds)
    {
        return new JWTClaimsSet.Builder().issuer("studio").audience("game").subject(subject)
            .expirationTime(new Date(world.nowMs.get() + 1_000L * lifeSeconds));
    }

    private static String signed(final JWTClaimsSet.Builder claims) throws JOSEException
    {
        final SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims.build());
        token.sign(new MACSigner(SECRET));
        return token.serialize();
    }

    private Outbox.Encoding loginBy(final String jwt)
    {
        return world.login(JWT, false, "", "", jwt);
    }

    private Answer expect(final RefusalCode code, final Outbox.Encoding request)
    {
        final Answer answer = node.ask(request);
        assertEquals(code, answer.code(), node.warnings::toString);
        return answer;
    }
}
