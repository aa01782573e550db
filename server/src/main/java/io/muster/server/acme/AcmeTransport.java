package io.muster.server.acme;

import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * The HTTP requests of acme4j, with three additions: the roots of a private authority, a time limit for the body of a
 * reply, and the header Retry-After of every refusal. The library reads that header only for a rate limit, and would
 * wait for ever for a body that stalls.
 */
final class AcmeTransport extends GenericAcmeProvider
{
    private static final int REPLY_LIMIT_S = 30;

    private final SSLContext trustOrNull;
    private Instant retryAfter = Instant.MIN;

    AcmeTransport(final SSLContext trustOrNull)
    {
        this.trustOrNull = trustOrNull;
    }

    /** Returns the time that the last reply has named if it was a refusal, or {@link Instant#MIN}. */
    Instant retryAfter()
    {
        return retryAfter;
    }

    @Override
    public HttpClient createHttpClient(final NetworkSettings network)
    {
        final HttpClient.Builder client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NORMAL);
        Optional.ofNullable(trustOrNull).ifPresent(client::sslContext);
        return client.build();
    }

    @Override
    public Connection connect(final URI directory, final NetworkSettings network, final HttpClient client)
    {
        return new TimedConnection(createHttpConnector(network, client));
    }

    private final class TimedConnection extends DefaultConnection
    {
        TimedConnection(final HttpConnector connector)
        {
            super(connector);
        }

        @Override
        protected void sendRequest(final Session session, final URL url, final Consumer<HttpRequest.Builder> body)
            throws IOException
        {
            final HttpRequest.Builder request = httpConnector.createRequestBuilder(url);
            body.accept(request);
            final CompletableFuture<HttpResponse<InputStream>> reply = httpClient.sendAsync(request.build(),
                (head) -> BodySubscribers.mapping(BodySubscribers.ofByteArray(), ByteArrayInputStream::new));
            try
            {
                lastResponse = reply.get(REPLY_LIMIT_S, TimeUnit.SECONDS);
            }
            catch (final ExecutionException ex)
            {
                throw new IOException(ex.getCause());
            }
            catch (final TimeoutException | InterruptedException ex)
            {
                reply.cancel(true);
                throw new IOException("no whole reply within " + REPLY_LIMIT_S + " s");
            }
            retryAfter = lastResponse.statusCode() < HttpURLConnection.HTTP_BAD_REQUEST ?
                Instant.MIN : getRetryAfter().orElse(Instant.MIN);
        }
    }
}
