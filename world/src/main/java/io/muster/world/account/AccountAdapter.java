package io.muster.world.account;

import io.muster.codecs.AccountDescribedEncoder;
import io.muster.codecs.AccountRevokedDecoder;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.AuthenticatedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.ChangePasswordDecoder;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.ConfirmCredentialDecoder;
import io.muster.codecs.CredentialConfirmedEncoder;
import io.muster.codecs.DeleteAccountDecoder;
import io.muster.codecs.DescribeAccountDecoder;
import io.muster.codecs.EndTokenDecoder;
import io.muster.codecs.LinkCredentialDecoder;
import io.muster.codecs.LogOutEverywhereDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameCheckedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountDecoder;
import io.muster.codecs.UnlinkCredentialDecoder;
import io.muster.codecs.UserRenamedDecoder;
import io.muster.codecs.VerifyEmailDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.NameKey;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Decodes the messages of accounts on the agent's thread, starts their work, and encodes the replies. */
final class AccountAdapter implements AccountMessages
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** A repeat of these calls is dropped, so that slow replies do not multiply the work. The pools bound the set. */
    private final Set<Caller> running = ConcurrentHashMap.newKeySet();
    private final Logins logins;
    private final AccountCalls calls;
    private final Revocations revocations;
    private final Deletions deletions;
    private final Outbox outbox;
    private final AccountCounters counters;
    private final Profiles profiles;

    AccountAdapter(
        final Logins logins,
        final AccountCalls calls,
        final Revocations revocations,
        final Deletions deletions,
        final Outbox outbox,
        final AccountCounters counters,
        final Profiles profiles)
    {
        this.profiles = profiles;
        this.logins = logins;
        this.calls = calls;
        this.revocations = revocations;
        this.deletions = deletions;
        this.outbox = outbox;
        this.counters = counters;
    }

    @Override
    public Profiles profiles()
    {
        return profiles;
    }

    @Override
    public void onAccepted()
    {
        revocations.restateBans();
    }

    @Override
    public CompletableFuture<Void> restateBan(final long accountId)
    {
        return revocations.restateBan(accountId);
    }

    @Override
    public void on(final AuthenticateDecoder packet)
    {
        final Caller call = new Caller(packet.nodeId(), packet.connectionId(), packet.callId(), 0,
            packet.networkHigh(), packet.networkLow(), 0);
        final LoginRequest request = new LoginRequest(call, packet.kind(), packet.reset(),
            packet.mayCreate() == BooleanType.TRUE, packet.isFull() == BooleanType.TRUE, packet.name(),
            new NameKey(packet.nameKeyHigh(), packet.nameKeyLow()), packet.subject(), bytesOf(packet::wrapSecret));
        if (running.add(call))
        {
            logins.logIn(request).whenComplete((login, error) ->
            {
                final AccountRefusal refusal = error == null ? null : counters.refusalOf(error);
                counters.onLogin(request.kind(), login, refusal);
                running.remove(call);
                outbox.send(call.nodeId(), (buffer, encoder) ->
                {
                    final AuthenticatedEncoder reply = new AuthenticatedEncoder().wrapAndApplyHeader(buffer, 0, encoder)
                        .connectionId(call.connectionId()).callId(call.callId());
                    return refusal == null ? encode(reply, login) : encode(reply, refusal);
                });
            });
        }
    }

    private static int encode(final AuthenticatedEncoder reply, final AcceptedLogin login)
    {
        final AccountRow account = login.account();
        return reply.accountId(account.id()).nameKeyHigh(account.nameKey().high()).nameKeyLow(account.nameKey().low())
            .tokenExpiresMs(login.tokenExpiresMs()).untilMs(0).keyEpoch(account.keyEpoch()).code(RefusalCode.NONE)
            .isCreated(login.isCreated() ? BooleanType.TRUE : BooleanType.FALSE).credentialId(login.credentialId())
            .isStale(login.isStale() ? BooleanType.TRUE : BooleanType.FALSE).name(account.name())
            .putToken(login.token(), 0, login.token().length).detail("").limit();
    }

    private static int encode(final AuthenticatedEncoder reply, final AccountRefusal refusal)
    {
        return reply.accountId(0).nameKeyHigh(0).nameKeyLow(0).tokenExpiresMs(0).untilMs(refusal.untilMs()).keyEpoch(0)
            .code(refusal.code()).isCreated(BooleanType.FALSE).credentialId(0).isStale(BooleanType.FALSE).name("")
            .putToken(new byte[0], 0, 0).detail(refusal.detail()).limit();
    }

    @Override
    public void on(final CheckNameDecoder packet)
    {
        final int nodeId = packet.nodeId();
        final long connectionId = packet.connectionId();
        final NameKey name = new NameKey(packet.nameKeyHigh(), packet.nameKeyLow());
        logins.checkVisitor(name, packet.name()).whenComplete((other, error) ->
        {
            final AccountRefusal refusal = error == null ? null : counters.refusalOf(error);
            final RefusalCode code = refusal != null ? refusal.code() : other.code();
            // A busy node does not reply, and the session node repeats the request.
            if (code != RefusalCode.AUTH_BUSY)
            {
                outbox.send(nodeId, (buffer, encoder) -> new NameCheckedEncoder().wrapAndApplyHeader(buffer, 0, encoder)
                    .connectionId(connectionId).nameKeyHigh(name.high()).nameKeyLow(name.low()).code(code)
                    .name(code == RefusalCode.NONE ? other.text() : "")
                    .detail(refusal == null ? "" : refusal.detail()).limit());
            }
        });
    }

    @Override
    public void on(final AccountRevokedDecoder event)
    {
        revocations.onRevoked(event.commandId());
    }

    @Override
    public void on(final UserRenamedDecoder event)
    {
        calls.onRenamed(event.commandId());
    }

    @Override
    public void onCall(final Caller caller, final DirectBuffer call)
    {
        if (caller.accountId() <= 0)
        {
            outbox.refuse(caller, RefusalCode.ACCOUNT_REQUIRED);
        }
        else if (running.add(caller))
        {
            final boolean isConfirming = FrameSchema.templateId(call, 0) == ConfirmCredentialDecoder.TEMPLATE_ID;
            start(caller, call).whenComplete((account, error) ->
            {
                running.remove(caller);
                if (error == null && isConfirming)
                {
                    outbox.reply(caller, (buffer, encoder) -> new CredentialConfirmedEncoder()
                        .wrapAndApplyHeader(buffer, 0, encoder).callId(caller.callId()).limit());
                }
                else if (error == null)
                {
                    onChanged(caller, account);
                }
                else
                {
                    refuse(caller, counters.refusalOf(error));
                }
            });
        }
    }

    private CompletableFuture<Account> start(final Caller caller, final DirectBuffer call)
    {
        return switch (FrameSchema.templateId(call, 0))
        {
            case DescribeAccountDecoder.TEMPLATE_ID -> calls.describe(caller);
            case ConfirmCredentialDecoder.TEMPLATE_ID ->
                on(caller, new ConfirmCredentialDecoder().wrapAndApplyHeader(call, 0, header));
            case RenameAccountDecoder.TEMPLATE_ID ->
                calls.rename(caller, new RenameAccountDecoder().wrapAndApplyHeader(call, 0, header).name());
            case LinkCredentialDecoder.TEMPLATE_ID ->
                on(caller, new LinkCredentialDecoder().wrapAndApplyHeader(call, 0, header));
            case UnlinkCredentialDecoder.TEMPLATE_ID ->
                calls.unlink(caller, new UnlinkCredentialDecoder().wrapAndApplyHeader(call, 0, header).credentialId());
            case ChangePasswordDecoder.TEMPLATE_ID ->
                on(caller, new ChangePasswordDecoder().wrapAndApplyHeader(call, 0, header));
            case EndTokenDecoder.TEMPLATE_ID -> on(caller, new EndTokenDecoder().wrapAndApplyHeader(call, 0, header));
            case VerifyEmailDecoder.TEMPLATE_ID ->
                on(caller, new VerifyEmailDecoder().wrapAndApplyHeader(call, 0, header));
            case LogOutEverywhereDecoder.TEMPLATE_ID -> calls.logOutEverywhere(caller);
            case DeleteAccountDecoder.TEMPLATE_ID -> calls.delete(caller);
            default -> CompletableFuture.failedFuture(new AccountRefusal(RefusalCode.TEMPLATE_UNKNOWN));
        };
    }

    private CompletableFuture<Account> on(final Caller caller, final ConfirmCredentialDecoder call)
    {
        return calls.confirm(caller, call.kind(), call.subject(), bytesOf(call::wrapSecret));
    }

    private CompletableFuture<Account> on(final Caller caller, final LinkCredentialDecoder call)
    {
        return calls.link(caller, call.kind(), call.subject(), bytesOf(call::wrapSecret));
    }

    private CompletableFuture<Account> on(final Caller caller, final ChangePasswordDecoder call)
    {
        return calls.changePassword(caller, bytesOf(call::wrapOldPassword), bytesOf(call::wrapNewPassword));
    }

    private CompletableFuture<Account> on(final Caller caller, final VerifyEmailDecoder call)
    {
        return call.asksForCode() == BooleanType.TRUE ? calls.sendVerification(caller) :
            calls.verifyEmail(caller, new String(bytesOf(call::wrapCode), StandardCharsets.UTF_8));
    }

    private CompletableFuture<Account> on(final Caller caller, final EndTokenDecoder call)
    {
        return calls.endToken(caller, bytesOf(call::wrapToken));
    }

    /** The reply goes first, because a revocation closes the connection. */
    private void onChanged(final Caller caller, final Account account)
    {
        outbox.reply(caller, (buffer, encoder) ->
        {
            final AccountDescribedEncoder reply = new AccountDescribedEncoder().wrapAndApplyHeader(buffer, 0, encoder)
                .callId(caller.callId()).accountId(account.id()).createdMs(account.createdMs())
                .isEmailVerified(account.isEmailVerified() ? BooleanType.TRUE : BooleanType.FALSE);
            final AccountDescribedEncoder.CredentialsEncoder group =
                reply.credentialsCount(account.credentials().size());
            account.credentials().forEach((it) -> group.next().credentialId(it.id()).kind(it.kind()).label(it.label()));
            return reply.name(account.name()).limit();
        });
        revocations.send(account.id());
        // An account that is only closed still has its name.
        if (account.state() == AccountState.DELETING && account.name().isEmpty())
        {
            deletions.finish(account.id());
        }
    }

    private void refuse(final Caller caller, final AccountRefusal refusal)
    {
        outbox.reply(caller, (buffer, encoder) -> new CallRefusedEncoder().wrapAndApplyHeader(buffer, 0, encoder)
            .callId(caller.callId()).untilMs(refusal.untilMs()).code(refusal.code()).detail(refusal.detail()).limit());
    }

    private static byte[] bytesOf(final Consumer<DirectBuffer> field)
    {
        final DirectBuffer view = new UnsafeBuffer(0, 0);
        field.accept(view);
        final byte[] bytes = new byte[view.capacity()];
        view.getBytes(0, bytes);
        return bytes;
    }
}
