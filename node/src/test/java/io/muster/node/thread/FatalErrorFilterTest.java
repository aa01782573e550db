package io.muster.node.thread;

import io.aeron.driver.exceptions.InvalidChannelException;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.UnknownHostException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FatalErrorFilterTest
{
    @Test
    void shouldNameAnUnknownHostOnceInPlainWords()
    {
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        final FatalErrorFilter filter = new FatalErrorFilter(Assertions::fail, new PrintStream(log, true), false);
        final Throwable unknown = new InvalidChannelException(
            new UnknownHostException("unresolved - endpoint=master-b:20020, name-resolver=DriverNameResolver"));

        filter.onError(unknown);
        filter.onError(unknown);

        assertEquals(List.of("muster: cannot resolve the host of master-b:20020; the node keeps trying"),
            log.toString().lines().toList());
    }
}
