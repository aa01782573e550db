package io.muster.world.mail;

import io.muster.node.tls.PemFile;
import io.muster.world.sql.DatabasePassword;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Hands mail to a server over TLS, with a connection for each mail. Any thread may call {@link #send}. */
final class SmtpClient
{
    private static final String TIMEOUT_MS = "10000";
    private static final int PERMANENT = 500;
    private static final String TLS_HINT =
        "; mail.trustFile names a private authority, and must be empty for a relay without TLS";

    private final MailSettings settings;
    private final DatabasePassword password;
    private final Session session;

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
        // The id of a message would otherwise name the user and the host of this process.
        properties.put("mail.from", settings.fromAddress);
        if (!settings.trustFile.isEmpty())
        {
            properties.put("mail.smtp.ssl.socketFactory",
                PemFile.trusting("mail.trustFile", Path.of(settings.trustFile)).getSocketFactory());
        }
        session = Session.getInstance(properties);
    }

    /**
     * Returns the reason if the server refuses the recipient or the message for good.
     *
     * @throws IOException for any other failure, with a message that does not name the recipient.
     */
    Optional<String> send(final String address, final MailText text) throws IOException, RecipientBusy
    {
        try (Transport transport = session.getTransport("smtp"))
        {
            final MimeMessage message = new MimeMessage(session);
            message.setFrom(new InternetAddress(
                settings.fromAddress, settings.fromName.isEmpty() ? null : settings.fromName, "UTF-8"));
            message.setRecipient(Message.RecipientType.TO, new InternetAddress(address, true));
            message.setSubject(text.subject(), "UTF-8");
            message.setSentDate(new Date());
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setText(text.body(), "UTF-8", text.isHtml() ? "html" : "plain");
            message.saveChanges();
            final MailSettings.SmtpServer server = settings.server;
            transport.connect(
                server.host(), server.port(), server.user(), server.user() == null ? null : password.get());
            transport.sendMessage(message, message.getAllRecipients());
            return Optional.empty();
        }
        catch (final MessagingException | RuntimeException ex)
        {
            // Servers refuse a missing login or permission to relay at the recipient too, with the class 5.7.
            final int status =
                ex.getCause() instanceof SMTPAddressFailedException to && !to.getMessage().contains(" 5.7.") ?
                to.getReturnCode() :
                ex instanceof SMTPSendFailedException data && ".".equals(data.getCommand()) ? data.getReturnCode() : 0;
            final String reason = reasonOf(ex).replace(address, "RECIPIENT");
            if (status >= PERMANENT)
            {
                return Optional.of(reason);
            }
            if (status > 0)
            {
                throw new RecipientBusy();
            }
            throw new IOException(reason + (reason.matches(".*(CertPath|STARTTLS).*") ? TLS_HINT : ""));
        }
    }

    private static String reasonOf(final Throwable error)
    {
        return error.getCause() != null ? reasonOf(error.getCause()) :
            error.getClass().getSimpleName() + ": " + String.valueOf(error.getMessage()).strip().replaceAll("\\s", " ");
    }
}
