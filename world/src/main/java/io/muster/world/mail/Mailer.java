package io.muster.world.mail;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import jakarta.mail.internet.MimeMessage;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.net.IDN;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Sends mail in the background, and repeats a mail for as long as it is of use. A mail is lost with its node; the
 * player then asks for another.
 */
public final class Mailer implements AutoCloseable
{
    /** Mails that wait. */
    private static final int WAITING_MAX = 10_000;
    private static final int THREADS = 4;
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long PAUSE_MS_MAX = 30_000;
    private static final long QUIET_MS = 60_000;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    /** Nothing in such an address has a meaning in a header or in a command of SMTP. */
    private static final Pattern PLAIN_ADDRESS =
        Pattern.compile("[\\w#$&'*+/=^{}~-]+(\\.[\\w#$&'*+/=^{}~-]+)*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*");

    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(THREADS, (task) ->
    {
        final Thread thread = new Thread(task, "mail");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicBoolean isAway = new AtomicBoolean();
    private final MailSettings settings;
    private final SmtpClient smtp;
    private final EpochClock clock;
    private final Consumer<String> lines;
    private final AtomicCounter sent;
    private final AtomicCounter failed;
    private final AtomicCounter away;

    private long hour;
    private int takenInHour;
    private long quietUntilMs;

    /** A mail and its attempts, of which one runs at a time. */
    private static final class PendingMail
    {
        final String address;
        final MailText text;
        final long expiresMs;
        MimeMessage message;
        long pauseMs = FIRST_PAUSE_MS;
        boolean mayHaveArrived;

        PendingMail(final String address, final MailText text, final long expiresMs)
        {
            this.address = address;
            this.text = text;
            this.expiresMs = expiresMs;
        }
    }

    /** @throws io.muster.node.error.CodedException if a file of the settings cannot be used. */
    public Mailer(
        final MailSettings settings, final EpochClock clock, final Counters counters, final Consumer<String> lines)
    {
        this.settings = settings;
        this.clock = clock;
        this.lines = lines;
        smtp = settings.server == null ? null : new SmtpClient(settings);
        sent = counters.counter("mails_sent_total", "mails that the mail server has taken");
        failed = counters.counter("mails_failed_total", "mails that were refused, expired, or exceeded mail.hourlyMax");
        away = counters.counter("mail_away", "1 while the mail server takes no mail");
    }

    /** Returns an address with its domain in ASCII, or empty if mail cannot safely be sent to it. */
    public static Optional<String> deliverable(final String address)
    {
        final int domain = address.lastIndexOf('@') + 1;
        try
        {
            final String given = address.substring(domain);
            final String ascii = IDN.toASCII(given);
            // The conversion maps some letters to others, and the result may be the domain of somebody else.
            return Optional.of(address.substring(0, domain) + ascii).filter(PLAIN_ADDRESS.asMatchPredicate())
                .filter((plain) -> given.equals(ascii) || given.equals(IDN.toUnicode(ascii)));
        }
        catch (final IllegalArgumentException ex)
        {
            return Optional.empty();
        }
    }

    public boolean isOn()
    {
        return settings.isOn();
    }

    /** Counts a mail that is about to be sent. @return false if the node has reached one of its limits. */
    public synchronized boolean admits()
    {
        takenInHour = hour == clock.time() / HOUR_MS ? takenInHour + 1 : 1;
        hour = clock.time() / HOUR_MS;
        if (takenInHour == settings.hourlyMax + 1)
        {
            lines.accept("this node has reached mail.hourlyMax, and sends no mail until the next full hour");
        }
        final boolean hasRoom = takenInHour <= settings.hourlyMax && threads.getQueue().size() < WAITING_MAX;
        failed.getAndAdd(hasRoom ? 0 : 1);
        return hasRoom;
    }

    /** @param address from {@link #deliverable}. */
    public void send(final String address, final MailText text, final long expiresMs)
    {
        if (smtp == null)
        {
            lines.accept("mail to " + address + ": " + text.subject() + ": " + text.body().replaceAll("\\s+", " "));
        }
        else
        {
            threads.execute(() -> attempt(new PendingMail(address, text, expiresMs)));
        }
    }

    private void attempt(final PendingMail mail)
    {
        try
        {
            mail.message = mail.message != null ? mail.message :
                smtp.messageOf(mail.address, mail.text, mail.text.isHtml());
            smtp.send(mail.message).ifPresentOrElse(this::onRefusal, sent::increment);
            away.set(0);
            if (isAway.getAndSet(false))
            {
                lines.accept("the mail server is back");
            }
        }
        catch (final IOException ex)
        {
            away.set(1);
            if (!isAway.getAndSet(true))
            {
                lines.accept(ErrorCode.MAIL_AWAY.exception(settings.url + ": " + ex.getMessage()).getMessage());
            }
            repeat(mail);
        }
        catch (final SmtpClient.RecipientBusy ex)
        {
            repeat(mail);
        }
        catch (final SmtpClient.Unconfirmed ex)
        {
            // One copy with the same id is better than no mail, but a server that always breaks off must get no more.
            if (mail.mayHaveArrived)
            {
                failed.increment();
                return;
            }
            mail.mayHaveArrived = true;
            repeat(mail);
        }
    }

    /** A provider that does not know the sender yet refuses each mail, so the log must have the reason. */
    private synchronized void onRefusal(final String reason)
    {
        failed.increment();
        if (clock.time() >= quietUntilMs)
        {
            quietUntilMs = clock.time() + QUIET_MS;
            lines.accept("the mail server has refused a mail for good: " + reason);
        }
    }

    private void repeat(final PendingMail mail)
    {
        final long pauseMs = mail.pauseMs;
        if (clock.time() + pauseMs >= mail.expiresMs)
        {
            failed.increment();
            return;
        }
        mail.pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
        threads.schedule(() -> attempt(mail), pauseMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
        CloseHelper.close(smtp);
    }
}
