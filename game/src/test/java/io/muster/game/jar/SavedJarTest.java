package io.muster.game.jar;

import io.muster.game.saved.SaveThread;
import io.muster.game.saved.SavedJars;
import io.muster.game.saved.SavedPart;
import io.muster.game.version.VersionLibrary;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node has saved a game whose jar needs the game API of release 022749e. */
class SavedJarTest
{
    private static final long VERSION = 0x51;

    private final List<String> log = new ArrayList<>();

    @TempDir
    private Path spool;
    private Path kept;

    @BeforeEach
    void save() throws URISyntaxException
    {
        try (SaveThread saves = start())
        {
            saves.channel().save(new SavedPart(7, VERSION, true, true, true, new byte[8]),
                Path.of(getClass().getResource("/releases/022749e/roll.jar").toURI()), () -> {});
        }
        kept = new SavedJars(spool.resolve("saved")).fileOf(VERSION);
    }

    @Test
    void shouldRefuseEachStartAndKeepTheGameAndItsJar()
    {
        for (int start = 0; start < 2; start++)
        {
            try (SaveThread saves = start(); VersionLibrary library = new VersionLibrary(List.of()))
            {
                final CodedException refusal = assertThrows(CodedException.class, () -> saves.loadVersions(library));

                assertEquals(ErrorCode.GAME_JAR_UNUSABLE, refusal.error());
                assertTrue(refusal.getMessage().contains("give them up: " + kept), refusal::getMessage);
                assertEquals(1, saves.channel().recovered().size());
            }
        }
    }

    @Test
    void shouldStartOnceTheOperatorHasDeletedTheJar() throws IOException
    {
        Files.delete(kept);

        try (SaveThread saves = start(); VersionLibrary library = new VersionLibrary(List.of()))
        {
            saves.loadVersions(library);
        }

        assertTrue(log.get(0).startsWith("M0150 " + kept), log::toString);
    }

    private SaveThread start()
    {
        final SaveThread saves = new SaveThread(spool, Set.of(), log::add);
        saves.start(new Counters(), () -> {}, (failure) -> log.add(failure.toString()));
        return saves;
    }
}
