package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;
import io.muster.node.time.RunClock;
import io.muster.world.mail.MailText;
import io.muster.world.mail.Mailer;
import org.agrona.concurrent.EpochClock;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells the verified address that an account had before a change, so that its owner notices a theft. */
final class ChangeNotices
{
    /** Notices about one account in an hour. The loss of the address is always sent, and needs a mailed code first. */
    static final int HOURLY_MAX = 10;

    private static final int ACCOUNTS_MAX = 32_768;
    private static final Duration LIFETIME = Duration.ofDays(1);

    private final KeyedRateLimit limit =
        new KeyedRateLimit(RateLimit.of(HOURLY_MAX, Duration.ofHours(1), HOURLY_MAX), ACCOUNTS_MAX);
    private final Mailer mailer;
    private final MailText text;
    private final EpochClock clock;

    ChangeNotices(final Mailer mailer, final MailText text, final EpochClock clock)
    {
        this.mailer = mailer;
        this.text = text;
        this.clock = clock;
    }

    void send(final AccountDifference difference)
    {
        final List<String> changes = sentencesOf(difference);
        if (changes.isEmpty() || !mailer.isOn() || !difference.before().isEmailVerified())
        {
            return;
        }

        if ((!difference.after().isEmailVerified() || admits(difference.before().id())) && mailer.admits())
        {
            // A thief can change all else by which an operator finds an account.
            final MailText mail =
                text.with(String.join(" ", changes) + " The id of the account is " + difference.before().id() + ".");
            difference.before().credentials().stream().filter((it) -> it.kind() == CredentialKind.EMAIL)
                .flatMap((it) -> Mailer.deliverable(it.subject()).stream()).forEach((address) ->
                mailer.send(address, mail, clock.time() + LIFETIME.toMillis()));
        }
    }

    private synchronized boolean admits(final long accountId)
    {
        return limit.tryTake(accountId, RunClock.INSTANCE.nanoTime()) == 0;
    }

    /** The sentences contain nothing that a player has written. */
    private static List<String> sentencesOf(final AccountDifference difference)
    {
        if (difference.isDeletion())
        {
            return List.of("The account was deleted.");
        }

        final String reset = "reset the password with this address within " + FormerCredentials.PERIOD_DAYS + " days.";
        return difference.isClosing() ? List.of("The account was deleted. To undo that, " + reset) : Stream.of(
            Stream.of("The account has a new name.").filter((it) -> difference.isRenamed()),
            Stream.of("The password was changed.").filter((it) -> difference.hasNewPassword()),
            difference.unlinked().map((it) -> nameOf(it) + " was removed."),
            difference.linked().map((it) -> nameOf(it) + " was added."),
            Stream.of("You can still " + reset).filter((it) -> difference.hasNewFormerAddress()))
            .flatMap(Function.identity()).distinct().toList();
    }

    private static String nameOf(final Credential credential)
    {
        return switch (credential.kind())
        {
            case DEVICE -> "A device";
            case EMAIL -> "This e-mail address";
            case NAME -> "The login by name";
            case STEAM -> "A login by Steam";
            default -> "An external login";
        };
    }
}
