package io.muster.client.account;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.AccountDescribedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangePasswordEncoder;
import io.muster.codecs.ConfirmCredentialEncoder;
import io.muster.codecs.CredentialConfirmedDecoder;
import io.muster.codecs.DeleteAccountEncoder;
import io.muster.codecs.DescribeAccountEncoder;
import io.muster.codecs.LinkCredentialEncoder;
import io.muster.codecs.LogOutEverywhereEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountEncoder;
import io.muster.codecs.UnlinkCredentialEncoder;
import io.muster.codecs.VerifyEmailEncoder;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
        return call((buffer, header) -> new DescribeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).limit());
    }

    @Override
    public CompletableFuture<Void> confirm(final Credential credential)
    {
        final byte[] secret = credential.drawSecret();
        return calls.call(CredentialConfirmedDecoder.TEMPLATE_ID, (buffer, header) -> new ConfirmCredentialEncoder()
            .wrapAndApplyHeader(buffer, 0, header).kind(credential.kind)
            .putSubject(credential.subject, 0, credential.subject.length)
            .putSecret(secret, 0, secret.length).limit()).thenApply((reply) -> null);
    }

    @Override
    public CompletableFuture<Void> sendVerification()
    {
        return verify(BooleanType.TRUE, new byte[0]);
    }

    @Override
    public CompletableFuture<Void> verifyEmail(final String code)
    {
        return verify(BooleanType.FALSE, Credential.passwordBytes(code));
    }

    private CompletableFuture<Void> verify(final BooleanType asksForCode, final byte[] code)
    {
        return call((buffer, header) -> new VerifyEmailEncoder().wrapAndApplyHeader(buffer, 0, header)
            .asksForCode(asksForCode).putCode(code, 0, code.length).limit()).thenApply((account) -> null);
    }

    @Override
    public CompletableFuture<Boolean> isEmailVerified()
    {
        return calls.call(AccountDescribedDecoder.TEMPLATE_ID,
            (buffer, header) -> new DescribeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).limit())
            .thenApply((frame) -> new AccountDescribedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder())
            .isEmailVerified() == BooleanType.TRUE);
    }

    @Override
    public CompletableFuture<AccountDescription> rename(final String name)
    {
        final byte[] bytes = Credential.nameBytes(name);
        return renamingCall((buffer, header) ->
            new RenameAccountEncoder().wrapAndApplyHeader(buffer, 0, header).putName(bytes, 0, bytes.length).limit());
    }

    @Override
    public CompletableFuture<AccountDescription> link(final Credential credential)
    {
        final boolean isRenaming =
            credential.name.length > 0 && !Arrays.equals(credential.name, Credential.nameBytes(name()));
        final byte[] subject = isRenaming ? credential.name : credential.subject;
        final byte[] secret = credential.drawSecret();
        return renamingCall((buffer, header) -> new LinkCredentialEncoder().wrapAndApplyHeader(buffer, 0, header)
            .kind(credential.kind).putSubject(subject, 0, subject.length)
            .putSecret(secret, 0, secret.length).limit());
    }

    @Override
    public CompletableFuture<AccountDescription> unlink(final long credentialId)
    {
        return call((buffer, header) ->
            new UnlinkCredentialEncoder().wrapAndApplyHeader(buffer, 0, header).credentialId(credentialId).limit());
    }

    @Override
    public CompletableFuture<Void> changePassword(final String oldPassword, final String newPassword)
    {
        final byte[] before = Credential.passwordBytes(oldPassword);
        final byte[] after = Credential.passwordBytes(newPassword);
        return closingCall(RefusalCode.ACCOUNT_LOGGED_OUT, (buffer, header) ->
            new ChangePasswordEncoder().wrapAndApplyHeader(buffer, 0, header)
            .putOldPassword(before, 0, before.length).putNewPassword(after, 0, after.length).limit());
    }

    @Override
    public CompletableFuture<Void> logOutEverywhere()
    {
        return closingCall(RefusalCode.ACCOUNT_LOGGED_OUT, (buffer, header) ->
            new LogOutEverywhereEncoder().wrapAndApplyHeader(buffer, 0, header).limit());
    }

    @Override
    public CompletableFuture<Void> delete()
    {
        return closingCall(RefusalCode.OWNER_DELETED, (buffer, header) ->
            new DeleteAccountEncoder().wrapAndApplyHeader(buffer, 0, header).limit());
    }

    /** Starts a call whose effect closes the player with a code. That may happen before the reply arrives. */
    private CompletableFuture<Void> closingCall(final RefusalCode closingCode, final PendingCalls.Encoding message)
    {
        return calls.call(AccountDescribedDecoder.TEMPLATE_ID, message).handle((reply, failure) ->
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
    private CompletableFuture<AccountDescription> renamingCall(final PendingCalls.Encoding message)
    {
        return call(message).thenApply((account) ->
        {
            channel.onRenamed(account.name());
            return account;
        });
    }

    private CompletableFuture<AccountDescription> call(final PendingCalls.Encoding message)
    {
        return calls.call(AccountDescribedDecoder.TEMPLATE_ID, message).thenApply(AccountCalls::descriptionOf);
    }

    private static AccountDescription descriptionOf(final DirectBuffer frame)
    {
        final AccountDescribedDecoder reply =
            new AccountDescribedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        final List<AccountDescription.LinkedCredential> credentials = new ArrayList<>();
        reply.credentials().forEach((it) ->
            credentials.add(new AccountDescription.LinkedCredential(it.credentialId(), it.kind(), it.label())));
        return new AccountDescription(reply.accountId(), reply.name(), reply.createdMs(), List.copyOf(credentials));
    }
}
