package io.muster.console.operate.leave;

import io.muster.console.Muster;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** No master replies. The supervisor must be able to stop the process in any case. */
class LeaveCommandTest
{
    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    private final StringWriter err = new StringWriter();
    @TempDir
    private Path folder;

    private int leave(final String settings) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("node.conf"), "master.members = \"0=127.0.0.1:" +
            ports.port(0) + ",1=127.0.0.1:" + ports.port(10) + ",2=127.0.0.1:" + ports.port(20) + "\"\n" + settings);
        return Muster.run(new PrintWriter(new StringWriter()), new PrintWriter(err, true),
            "leave", "--self", "--config", file.toString(), "--grace", "1s");
    }

    @Test
    void shouldEndAfterTheGraceTimeOfAMaster() throws IOException
    {
        assertEquals(4, leave("master.memberId = 1\n"));
        assertTrue(err.toString().startsWith("muster: M0322 master-1 cannot stop without harm"), err::toString);
    }

    @Test
    void shouldEndAfterTheGraceTimeOfAnotherNode() throws IOException
    {
        assertEquals(3, leave("node.id = 7\n"), err::toString);
        assertTrue(err.toString().startsWith("muster: M0"), err::toString);
    }

    @Test
    void shouldNameTheMissingSetting() throws IOException
    {
        assertEquals(2, leave("node.host = \"10.0.0.4\"\n"));
        assertTrue(err.toString().contains("neither master.memberId nor node.id"), err::toString);
    }
}
