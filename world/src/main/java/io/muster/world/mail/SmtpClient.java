package io.muster.world.mail;

import io.muster.node.tls.PemFile;
import io.muster.world.sql.DatabasePassword;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import org.agrona.CloseHelper;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Date;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Hands mail to a server over TLS, and keeps its connections for later mails. Any thread may call the methods. */
final class SmtpClient implements AutoCloseable
{
    private static final String TIMEOUT_MS = "10000";
    private static final int TEMPORARY = 400;
    private static final int CLOSING = 421;
    private static final int PERMANENT = 500;
    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>]+@[\\w-]+(\\.[\\w-]+)*");
    private static final Pattern NOT_ABOUT_RECIPIENT =
        Pattern.compile("(?i): 530|relay(ing)?\\b(?![.-]\\w)|authentication (is )?required|sender address|client host");
    private static final String TLS_HINT =
        "; mail.trustFile names a private authority, and must be empty for a relay without TLS";

    private final MailSettings settings;
    private final DatabasePassword password;
    private final Session session;
    private final Deque<SmtpConnection> idle = new ConcurrentLinkedDeque<>();

    private volatile long pauseNs;
    private long failedNs;
    private String failure;

    /** The connection has ended after the text and before the reply, so the server may have the mail. */
    static final class Unconfirmed extends Exception
    {
        private static final long serialVersionUID = 1;
    }

    /** The server works, and asks to try this mail later. */
    static final class RecipientBusy extends Exception
    {
        private static final long serialVersionUID = 1;
    }

    SmtpClient(final MailSettings settings)
    {
        this.settings = settings;
        password = new DatabasePassword("mail.passwordFile", settings.passwordFile);
        final MailSettings.SmtpServer server = settings.server;
        // A relay on this machine often has no certificate for its address, and nobody else can read the traffic.
        final boolean isLocalRelay = server.user() == null && settings.trustFile.isEmpty() &&
            server.host().matches("localhost|127(\\.\\d{1,3}){3}|::1");
        final String startsTls = Boolean.toString(!server.beginsWithTls() && !isLocalRelay);
        final Properties properties = new Properties();
        Map.of("ssl.enable", Boolean.toString(server.beginsWithTls()), "starttls.enable", startsTls,
            "starttls.required", startsTls, "ssl.checkserveridentity", "true", "socketFactory.fallback", "false",
            "auth", Boolean.toString(server.user() != null), "connectiontimeout", TIMEOUT_MS, "timeout", TIMEOUT_MS,
            "localhost", settings.fromAddress.substring(settings.fromAddress.indexOf('@') + 1))
            .forEach((name, value) -> properties.put("mail.smtp." + name, value));
        properties.put("mail.smtp.quitwait", "false");
        // The id of a message would otherwise name the user and the host of this process.
        properties.put("mail.from", settings.fromAddress);
        if (!settings.trustFile.isEmpty())
        {
            properties.put("mail.smtp.ssl.socketFactory",
                PemFile.trusting("mail.trustFile", Path.of(settings.trustFile)).getSocketFactory());
        }
        session = Session.getInstance(properties);
    }

    /** Returns a mail with its id, which stays the same in each attempt. */
    MimeMessage messageOf(final String address, final MailText text, final boolean isHtml) throws IOException
    {
        try
        {
            final MimeMessage message = new MimeMessage(session);
            message.setFrom(new InternetAddress(
                settings.fromAddress, settings.fromName.isEmpty() ? null : settings.fromName, "UTF-8"));
            message.setRecipient(Message.RecipientType.TO, new InternetAddress(address, true));
            message.setSubject(text.subject(), "UTF-8");
            message.setSentDate(new Date());
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setText(text.body(), "UTF-8", isHtml ? "html" : "plain");
            message.saveChanges();
            return message;
        }
        catch (final MessagingException ex)
        {
            throw new IOException(reasonOf(ex).replace(address, "RECIPIENT"));
        }
    }

    /**
     * Returns the reason if the server refuses the recipient or the message for good.
     *
     * @throws IOException if the server does not have the mail, with a message that does not name the recipient.
     */
    Optional<String> send(final MimeMessage message) throws IOException, RecipientBusy, Unconfirmed
    {
        final SmtpConnection used = idle.pollFirst();
        final SmtpConnection connection = used == null ? connect() : used;
        try
        {
            connection.send(message);
        }
        catch (final MessagingException | RuntimeException ex)
        {
            final SMTPAddressFailedException to = ex.getCause() instanceof SMTPAddressFailedException it ? it : null;
            final int status = to == null ? connection.verdict() : to.getReturnCode();
            final String reason = ADDRESS.matcher(reasonOf(ex)).replaceAll(
                (it) -> it.group().equals(settings.fromAddress) ? "SENDER" : "RECIPIENT");
            if (status <= 0 || status == CLOSING)
            {
                CloseHelper.quietClose(connection);
                if (status <= 0 && connection.hasSentText())
                {
                    throw new Unconfirmed();
                }
                if (used == null)
                {
                    throw pause(reason);
                }
                // Servers close a connection that was idle, or has carried many mails.
                return send(message);
            }
            if (status >= TEMPORARY)
            {
                idle.addFirst(connection);
                return refusalOf(status, reason, to != null);
            }
        }
        pauseNs = 0;
        idle.addFirst(connection);
        return Optional.empty();
    }

    /** Servers refuse a missing login or permission to relay at the recipient too. */
    private static Optional<String> refusalOf(final int status, final String reason, final boolean isAtRecipient)
        throws IOException, RecipientBusy
    {
        if (isAtRecipient && NOT_ABOUT_RECIPIENT.matcher(reason).find())
        {
            throw new IOException(reason);
        }
        if (status < PERMANENT)
        {
            throw new RecipientBusy();
        }
        return Optional.of(reason);
    }

    /** Providers block a client that logs in often. So logins take turns, and a failure pauses those of all mails. */
    private synchronized SmtpConnection connect() throws IOException
    {
        if (pauseNs > 0 && System.nanoTime() - failedNs < pauseNs)
        {
            throw new IOException(failure);
        }
        final SmtpConnection connection = new SmtpConnection(session);
        try
        {
            final MailSettings.SmtpServer server = settings.server;
            connection.connect(
                server.host(), server.port(), server.user(), server.user() == null ? null : password.get());
            return connection;
        }
        catch (final MessagingException | RuntimeException ex)
        {
            throw pause(reasonOf(ex));
        }
    }

    private synchronized IOException pause(final String reason)
    {
        if (pauseNs == 0 || System.nanoTime() - failedNs >= pauseNs)
        {
            pauseNs = Math.min(PAUSE_NS_MAX, Math.max(FIRST_PAUSE_NS, 2 * pauseNs));
            failedNs = System.nanoTime();
        }
        failure = reason + (reason.matches(".*(CertPath|STARTTLS).*") ? TLS_HINT : "");
        return new IOException(failure);
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(idle);
    }

    private static String reasonOf(final Throwable error)
    {
        return error.getCause() != null ? reasonOf(error.getCause()) :
            error.getClass().getSimpleName() + ": " + String.valueOf(error.getMessage()).strip().replaceAll("\\s", " ");
    }
}
