package io.muster.node;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

class BuildVersionTest
{
    @Test
    void shouldBeThatOfThePom() throws IOException
    {
        final Path root = Path.of(System.getProperty("muster.root", ".."));
        assertTrue(Files.readString(root.resolve("pom.xml")).contains("<version>" + BuildVersion.NAME + "</version>"));
    }
}
