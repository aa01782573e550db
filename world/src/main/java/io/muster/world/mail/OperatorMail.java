package io.muster.world.mail;

import java.io.IOException;
import java.util.Optional;

/** Sends single mails to operators, by the server of the mail to players. Any thread may use this class. */
public final class OperatorMail
{
    private final MailSettings settings;

    public OperatorMail(final MailSettings settings)
    {
        this.settings = settings;
    }

    /**
     * Returns when the server has taken the mail, or may have taken it.
     *
     * @param address from {@link Mailer#deliverable}.
     * @throws IOException if the server does not have the mail.
     */
    public void send(final String address, final String subject, final String plainText) throws IOException
    {
        if (settings.server == null)
        {
            System.out.println(("mail to " + address + ": " + subject + ": " + plainText).replaceAll("\\s+", " "));
            return;
        }
        try (SmtpClient smtp = new SmtpClient(settings))
        {
            final Optional<String> refusal =
                smtp.send(smtp.messageOf(address, new MailText(subject.replaceAll("\\s+", " "), plainText), false));
            if (refusal.isPresent())
            {
                throw new IOException(refusal.get());
            }
        }
        catch (final SmtpClient.RecipientBusy ex)
        {
            throw new IOException("the mail server asks to try again later", ex);
        }
        catch (final SmtpClient.Unconfirmed ex)
        {
            // A repeat could be a copy.
        }
    }
}
