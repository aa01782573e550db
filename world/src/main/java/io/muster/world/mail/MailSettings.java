package io.muster.world.mail;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.text.UrlUser;

import java.net.URL;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of mail to players. All world nodes of a cluster should have the same. */
public final class MailSettings
{
    static final String PRINT = "print";

    /** STARTTLS, or TLS from the start. Only a server on this machine may do without. */
    private static final Pattern URL =
        Pattern.compile("(smtps?)://(?:([^:/\\s]+)@)?([\\w.-]+|\\[[\\p{XDigit}:]+])(?::(\\d{1,5}))?/?");
    private static final Pattern SENDER = Pattern.compile("(?:([^<>\\p{Cntrl}]*)<)?([^<>\\s]+)>?");

    public final long codeLifetimeMs;
    final String url;
    final String passwordFile;
    final String trustFile;
    final int hourlyMax;
    /** Null unless mail is sent by SMTP. */
    final SmtpServer server;
    final String fromName;
    final String fromAddress;

    private final String verifyFile;
    private final String resetFile;
    private final String noticeFile;

    /** @param user null for a server that needs no login. */
    record SmtpServer(boolean beginsWithTls, String user, String host, int port)
    {
    }

    public MailSettings(final Settings settings)
    {
        url = settings.text("mail.url", "",
            "mail server: smtp://USER@HOST:587 or smtps://USER@HOST:465; print writes mail to the log; empty: no mail");
        server = url.isEmpty() || url.equals(PRINT) ? null : serverOf(url);
        passwordFile = settings.file("mail.passwordFile", "", "file with the password of that user");
        trustFile = settings.file(
            "mail.trustFile", "", "PEM file with the certificate of that server or its authority; empty: the JDK's");
        final Matcher from = SENDER.matcher(
            settings.text("mail.from", "", "sender of mail, such as Tavern <no-reply@example.com>").strip());
        fromName = from.matches() && from.group(1) != null ? from.group(1).strip().replaceAll("^\"|\"$", "") : "";
        fromAddress = from.matches() ? Mailer.deliverable(from.group(2)).orElse("") : "";
        verifyFile = settings.file("mail.verifyFile", "", "file with the subject and the text that verify an address");
        resetFile = settings.file("mail.resetFile", "", "file with the subject and the text that reset a password");
        noticeFile = settings.file(
            "mail.noticeFile", "", "file with the subject and the text that tell of a change to an account");
        codeLifetimeMs = TimeUnit.NANOSECONDS.toMillis(
            settings.durationNs("mail.codeLifetime", "1800s", "1s", "86400s", "time for which a mailed code is valid"));
        hourlyMax = settings.count("mail.hourlyMax", 10_000, 1, 1_000_000, "mails of this node in an hour");

        settings.warnOfUnused("mail.url", !url.isEmpty(), "mail.passwordFile", "mail.trustFile", "mail.from");
        settings.require(server == null || !fromAddress.isEmpty(),
            "mail.url needs mail.from, such as Tavern <no-reply@example.com>");
        settings.require(server == null || server.user == null == passwordFile.isEmpty(),
            "a user in mail.url and mail.passwordFile need each other");
    }

    /** The node prints its settings, so a URL with a password must be refused before. */
    private static SmtpServer serverOf(final String url)
    {
        final Matcher parts = URL.matcher(url);
        if (!parts.matches() || parts.group(4) != null && Integer.parseInt(parts.group(4)) > Character.MAX_VALUE)
        {
            throw ErrorCode.SETTING_MALFORMED.exception(
                "mail.url must be smtp://USER@HOST:PORT, smtps://USER@HOST:PORT or print, without a password");
        }
        final boolean beginsWithTls = parts.group(1).equals("smtps");
        return new SmtpServer(beginsWithTls, parts.group(2) == null ? null : UrlUser.decoded(parts.group(2)),
            parts.group(3).replaceAll("[\\[\\]]", ""),
            parts.group(4) != null ? Integer.parseInt(parts.group(4)) : beginsWithTls ? 465 : 587);
    }

    /** True if mail is sent or printed. */
    public boolean isOn()
    {
        return !url.isEmpty();
    }

    /** Reads the text of the mail that verifies an address. */
    public MailText verification()
    {
        return MailText.of("mail.verifyFile", verifyFile, MailText.CODE, """
            Confirm your e-mail address
            Enter this code in the game to confirm your e-mail address:

                {code}

            The code is valid for {minutes} minutes. If you have not asked for it, ignore this mail.
            """, Settings::printWarning);
    }

    /** Reads the text of the mail that resets a password. */
    public MailText reset()
    {
        return MailText.of("mail.resetFile", resetFile, MailText.CODE, """
            Choose a new password
            Enter this code in the game to choose a new password:

                {code}

            The code is valid for {minutes} minutes. Do not pass it on. If you have not asked for it, ignore this
            mail; your password stays as it is.
            """, Settings::printWarning);
    }

    /** Reads the text of the mail that tells of a change to an account. */
    public MailText notice()
    {
        return MailText.of("mail.noticeFile", noticeFile, MailText.CHANGES, """
            Your account was changed

            {changes}

            If this was not you, reset your password in the game, or write to its support.
            """, Settings::printWarning);
    }
}
