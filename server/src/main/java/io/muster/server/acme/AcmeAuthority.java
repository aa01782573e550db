package io.muster.server.acme;

import io.muster.node.Await;
import io.muster.node.time.RunClock;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

import java.io.IOException;
import java.nio.channels.UnresolvedAddressException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** An authority that speaks ACME. It checks each name by a request to port 80: the challenge HTTP-01. */
final class AcmeAuthority implements Authority
{
    private static final String CHALLENGE_PATH = "/.well-known/acme-challenge/";
    /** An order fails if the authority takes longer for one of its steps. */
    private static final Duration STEP_MAX = Duration.ofMinutes(5);
    private static final long POLL_MS_MIN = 1_000;
    private static final long POLL_MS_MAX = 60_000;

    private final AcmeSettings settings;
    private final Map<String, String> challenges;
    private final Consumer<String> log;

    /** @param challenges receives the texts that port 80 must serve, by their paths. */
    AcmeAuthority(final AcmeSettings settings, final Map<String, String> challenges, final Consumer<String> log)
    {
        this.settings = settings;
        this.challenges = challenges;
        this.log = log;
    }

    @Override
    public List<X509Certificate> order(final KeyPair account, final KeyPair key, final X509Certificate replacedOrNull)
        throws OrderException
    {
        final AcmeTransport transport = new AcmeTransport(settings.trustOrNull());
        try
        {
            final Session session = new Session(settings.directory(), transport);
            session.getMetadata().getTermsOfService()
                .ifPresent((terms) -> log.accept("the order accepts the authority's terms: " + terms));
            // An authority returns the existing account of a key, so the server need not store its address.
            final Login login = new AccountBuilder().useKeyPair(account).agreeToTermsOfService().createLogin(session);
            final Order order = create(login, replacedOrNull, transport);
            for (final Authorization authorization : order.getAuthorizations())
            {
                prove(authorization);
            }
            if (awaitChange(order, Status.PENDING) == Status.READY)
            {
                order.execute(key);
            }
            if (awaitChange(order, Status.READY, Status.PROCESSING) != Status.VALID)
            {
                throw new AcmeException("the authority has refused the order" + detailOf(order.getError()));
            }
            return order.getCertificate().getCertificateChain();
        }
        catch (final AcmeException | RuntimeException ex)
        {
            throw new OrderException(sentenceOf(ex), transport.retryAfter());
        }
        finally
        {
            challenges.clear();
        }
    }

    /**
     * An order that names the certificate which it replaces (RFC 9773) is free of the rate limits. An authority may
     * refuse that name, as after a change of the account, or if an unfinished order has named it.
     */
    private Order create(final Login login, final X509Certificate replacedOrNull, final AcmeTransport transport)
        throws AcmeException
    {
        if (replacedOrNull != null)
        {
            try
            {
                return login.newOrder().domains(settings.domains()).replaces(replacedOrNull).create();
            }
            catch (final AcmeServerException | AcmeProtocolException ex)
            {
                if (ex instanceof AcmeRateLimitedException || transport.retryAfter().isAfter(Instant.now()))
                {
                    throw ex;
                }
            }
        }
        return login.newOrder().domains(settings.domains()).create();
    }

    private void prove(final Authorization authorization) throws AcmeException
    {
        if (authorization.getStatus() == Status.VALID)
        {
            return;
        }
        final Http01Challenge challenge = authorization.findChallenge(Http01Challenge.class)
            .orElseThrow(() -> new AcmeException("the authority does not offer the challenge http-01"));
        challenges.put(CHALLENGE_PATH + challenge.getToken(), challenge.getAuthorization());
        if (challenge.getStatus() == Status.PENDING)
        {
            challenge.trigger();
        }
        if (awaitChange(authorization, Status.PENDING, Status.PROCESSING) != Status.VALID)
        {
            challenge.fetch();
            throw new AcmeException("all addresses of " + authorization.getIdentifier().getDomain() +
                " must lead to this server on port 80, but the authority's check has failed" +
                detailOf(challenge.getError()));
        }
    }

    /** The library's own wait fails if the clock of this machine is some seconds ahead of the authority's clock. */
    private static Status awaitChange(final PollableResource resource, final Status... from) throws AcmeException
    {
        final long startNs = RunClock.INSTANCE.nanoTime();
        while (true)
        {
            final long wantedMs =
                resource.fetch().map((next) -> Duration.between(Instant.now(), next).toMillis()).orElse(0L);
            if (!List.of(from).contains(resource.getStatus()))
            {
                return resource.getStatus();
            }
            if (RunClock.INSTANCE.nanoTime() - startNs > STEP_MAX.toNanos())
            {
                throw new AcmeException("the authority has not decided within " + STEP_MAX.toMinutes() + " minutes");
            }
            Await.delay(Math.min(POLL_MS_MAX, Math.max(POLL_MS_MIN, wantedMs)));
        }
    }

    private static String detailOf(final Optional<Problem> problem)
    {
        return problem.map((it) -> ": " + it).orElse("");
    }

    private static String sentenceOf(final Throwable failure)
    {
        if (failure instanceof AcmeLazyLoadingException)
        {
            return sentenceOf(failure.getCause());
        }
        if (!(failure instanceof AcmeNetworkException))
        {
            return failure instanceof AcmeException ? failure.getMessage() : failure.toString();
        }
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof CertificateException))
        {
            cause = cause.getCause();
        }
        return cause instanceof CertificateException ?
            "the authority's own certificate is not trusted (see server.acmeTrustFile): " + cause.getMessage() :
            "the authority cannot be reached: " + (cause instanceof UnresolvedAddressException ?
            "its name is unknown" : Optional.ofNullable(cause.getMessage()).orElse("no connection"));
    }

    /** Asks for the window of RFC 9773. The serial number selects a time in it, so that servers spread their orders. */
    @Override
    public Optional<Instant> suggestedRenewal(final KeyPair account, final X509Certificate certificate)
    {
        try
        {
            // The request is not signed, so the address of the account does not matter.
            final RenewalInfo window = new Session(settings.directory(), new AcmeTransport(settings.trustOrNull()))
                .login(settings.directory().toURL(), account).bindRenewalInfo(certificate);
            final Instant start = window.getSuggestedWindowStart();
            final long lengthS = Duration.between(start, window.getSuggestedWindowEnd()).toSeconds();
            return Optional.of(
                start.plusSeconds(new Random(certificate.getSerialNumber().longValue()).nextLong(lengthS + 1)));
        }
        catch (final AcmeException | IOException | RuntimeException noSuggestion)
        {
            return Optional.empty();
        }
    }
}
