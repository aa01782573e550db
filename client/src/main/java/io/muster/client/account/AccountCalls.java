package io.muster.client.account;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.Messages.AccountDescribed;
import io.muster.codecs.player.Messages.ChangePassword;
import io.muster.codecs.player.Messages.ConfirmCredential;
import io.muster.codecs.player.Messages.DeleteAccount;
import io.muster.codecs.player.Messages.DescribeAccount;
import io.muster.codecs.player.Messages.LinkCredential;
import io.muster.codecs.player.Messages.LogOutEverywhere;
import io.muster.codecs.player.Messages.RenameAccount;
import io.muster.codecs.player.Messages.UnlinkCredential;
import io.muster.codecs.player.Messages.VerifyEmail;
import io.muster.codecs.player.PlayerRequest;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The facet of a player's account. Applications use it as {@link PlayerAccount}. */
public final class AccountCalls implements PlayerAccount
{
    private final AccountLogin login;
    private final AccountChannel channel;
    private final PendingCalls calls;

    public AccountCalls(final AccountLogin login, final AccountChannel channel, final PendingCalls calls)
    {
        this.login = login;
        this.channel = channel;
        this.calls = calls;
    }

    @Override
    public void login(final Credential credential)
    {
        channel.login(Objects.requireNonNull(credential), null);
    }

    @Override
    public void loginOrCreate(final Credential credential, final String name)
    {
        channel.login(Objects.requireNonNull(credential), Credential.nameBytes(name));
    }

    @Override
    public boolean resume()
    {
        final boolean hasToken = login.token() != null;
        if (hasToken)
        {
            channel.resume();
        }
        return hasToken;
    }

    @Override
    public long id()
    {
        return login.id();
    }

    @Override
    public String name()
    {
        return login.name();
    }

    @Override
    public boolean isCreated()
    {
        return login.isCreated();
    }

    @Override
    public Optional<CallRefusedException> refusal()
    {
        return Optional.ofNullable(login.refusal());
    }

    @Override
    public CompletableFuture<AccountDescription> describe()
    {
        return call(new DescribeAccount());
    }

    @Override
    public CompletableFuture<Void> confirm(final Credential credential)
    {
        return calls.start(new ConfirmCredential().kind(credential.kind).subject(textOf(credential.subject))
            .secret(credential.drawSecret())).thenApply((reply) -> null);
    }

    @Override
    public CompletableFuture<Void> sendVerification()
    {
        return calls.start(new VerifyEmail().asksForCode(true)).thenApply((account) -> null);
    }

    @Override
    public CompletableFuture<Void> verifyEmail(final String code)
    {
        return calls.start(new VerifyEmail().code(Credential.passwordBytes(code))).thenApply((account) -> null);
    }

    @Override
    public CompletableFuture<Boolean> isEmailVerified()
    {
        return calls.start(new DescribeAccount()).thenApply(AccountDescribed::isEmailVerified);
    }

    @Override
    public CompletableFuture<AccountDescription> rename(final String name)
    {
        return renamingCall(new RenameAccount().name(textOf(Credential.nameBytes(name))));
    }

    @Override
    public CompletableFuture<AccountDescription> link(final Credential credential)
    {
        final boolean isRenaming =
            credential.name.length > 0 && !Arrays.equals(credential.name, Credential.nameBytes(name()));
        final String subject = textOf(isRenaming ? credential.name : credential.subject);
        return renamingCall(
            new LinkCredential().kind(credential.kind).subject(subject).secret(credential.drawSecret()));
    }

    @Override
    public CompletableFuture<AccountDescription> unlink(final long credentialId)
    {
        return call(new UnlinkCredential().credentialId(credentialId));
    }

    @Override
    public CompletableFuture<Void> changePassword(final String oldPassword, final String newPassword)
    {
        return closingCall(RefusalCode.ACCOUNT_LOGGED_OUT, new ChangePassword()
            .oldPassword(Credential.passwordBytes(oldPassword)).newPassword(Credential.passwordBytes(newPassword)));
    }

    @Override
    public CompletableFuture<Void> logOutEverywhere()
    {
        return closingCall(RefusalCode.ACCOUNT_LOGGED_OUT, new LogOutEverywhere());
    }

    @Override
    public CompletableFuture<Void> delete()
    {
        return closingCall(RefusalCode.OWNER_DELETED, new DeleteAccount());
    }

    /** Starts a call whose effect closes the player with a code. That may happen before the reply arrives. */
    private CompletableFuture<Void> closingCall(
        final RefusalCode closingCode, final PlayerRequest<AccountDescribed> message)
    {
        return calls.start(message).handle((reply, failure) ->
        {
            if (failure instanceof CallRefusedException refusal &&
                !(refusal.code() == closingCode && refusal.isOutcomeUnknown()))
            {
                throw refusal;
            }
            return null;
        });
    }

    /** The notice of the master may arrive after the reply. */
    private CompletableFuture<AccountDescription> renamingCall(final PlayerRequest<AccountDescribed> message)
    {
        return call(message).thenApply((account) ->
        {
            channel.onRenamed(account.name());
            return account;
        });
    }

    private CompletableFuture<AccountDescription> call(final PlayerRequest<AccountDescribed> message)
    {
        return calls.start(message).thenApply((reply) -> new AccountDescription(
            reply.accountId(), reply.name(), reply.createdMs(), reply.credentials().stream()
            .map((it) -> new AccountDescription.LinkedCredential(it.credentialId(), it.kind(), it.label())).toList()));
    }

    private static String textOf(final byte[] utf8)
    {
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
