package io.muster.world.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import org.eclipse.angus.mail.smtp.SMTPTransport;

import java.io.IOException;
import java.net.SocketTimeoutException;

/** A connection to a mail server, which knows how far its latest mail has come. Used by one thread at a time. */
final class SmtpConnection extends SMTPTransport
{
    /** RFC 5321 gives a server ten minutes to confirm a mail, since a client that gives up causes a copy. */
    private static final long CONFIRMATION_NS = 600_000_000_000L;

    private boolean hasSentText;
    private int verdict;

    SmtpConnection(final Session session)
    {
        super(session, null);
    }

    void send(final MimeMessage message) throws MessagingException
    {
        hasSentText = false;
        verdict = 0;
        sendMessage(message, message.getAllRecipients());
    }

    /** True if the server may have the whole mail. */
    boolean hasSentText()
    {
        return hasSentText;
    }

    /** Returns the status of the reply to the end of the text; 0 or less without such a reply. */
    int verdict()
    {
        return verdict;
    }

    @Override
    protected void finishData() throws IOException, MessagingException
    {
        hasSentText = true;
        super.finishData();
    }

    @Override
    protected int readServerResponse() throws MessagingException
    {
        final long startNs = System.nanoTime();
        while (hasSentText && verdict == 0)
        {
            try
            {
                verdict = super.readServerResponse();
                return verdict;
            }
            catch (final MessagingException ex)
            {
                if (!(ex.getCause() instanceof SocketTimeoutException) || Thread.currentThread().isInterrupted() ||
                    System.nanoTime() - startNs >= CONFIRMATION_NS)
                {
                    verdict = -1;
                    throw ex;
                }
            }
        }
        return super.readServerResponse();
    }
}
