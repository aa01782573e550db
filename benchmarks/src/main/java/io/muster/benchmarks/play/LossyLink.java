package io.muster.benchmarks.play;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** A link with delay and loss between two addresses of this network namespace. It carries real TCP and UDP. */
final class LossyLink implements AutoCloseable
{
    /** Servers listen on this address, and players reach them over the link by the next. */
    static final String NEAR = "10.80.0.1";
    static final String FAR = "10.80.0.2";
    static final int ROUND_TRIP_MS = 60;

    private final Process process;

    LossyLink(final double loss) throws IOException
    {
        try (InputStream script = LossyLink.class.getResourceAsStream("lossy-link.py"))
        {
            process = new ProcessBuilder("python3", "-c", new String(script.readAllBytes(), StandardCharsets.UTF_8),
                "lossy", String.valueOf(ROUND_TRIP_MS / 2), String.valueOf(loss))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        }
        if (!"ready".equals(process.inputReader().readLine()) || new ProcessBuilder("sh", "-c",
            "ip addr add " + NEAR + "/24 dev lossy && ip link set lossy txqueuelen 10000 up").inheritIO().start()
            .onExit().join().exitValue() != 0)
        {
            close();
            throw new IOException("the link needs python3, ip and /dev/net/tun");
        }
    }

    @Override
    public void close()
    {
        process.destroyForcibly().onExit().join();
    }
}
