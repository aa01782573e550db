package io.muster.game.engine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EngineFileTest
{
    @Test
    void shouldFillThePlaceholdersAndLeaveTheVariablesOfAShell()
    {
        final EngineFile file = EngineFile.read("arena.json", """
            { // From Windows.
              "command": ["sh", "-c", "run {port} {port3} ${HOME}", "--sdk={sdkPort}"],
              "folder": ".\\\\build\\\\server\\\\", "seats": "10", "memoryMax": "2 GiB", }
            """);

        assertEquals(List.of("arena", "build/server", 10, 2L << 30, 3),
            List.of(file.name(), file.folder(), file.seats(), file.memoryMax(), file.portCount()));
        assertEquals(List.of("sh", "-c", "run 7 9 ${HOME}", "--sdk=5"), file.commandWith(List.of(7, 8, 9), 5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Arena | 'command': ['a'], 'seats': 2                         | names the game
        arena | 'seats': 2                                           | command and seats are required
        arena | 'command': 'a b', 'seats': 2                         | expected a list
        arena | 'command': [], 'seats': 2                            | expected the program
        arena | 'command': ['a', '{prot}'], 'seats': 2               | there is no {prot}
        arena | 'command': ['a'], 'seats': 201                       | seats: expected 1 to 200
        arena | 'command': ['a'], 'seats': 2, 'seatsMin': 3          | seatsMin: expected 1 to 2
        arena | 'command': ['a'], 'seats': 2, 'wram': 3              | there is no such key
        arena | 'command': ['a'], 'seats': 2, 'folder': '.'          | inside the project
        arena | 'command': ['a'], 'seats': 2, 'folder': '/srv'       | inside the project
        arena | 'command': ['a'], 'seats': 2, 'folder': 'a/../..'    | inside the project
        arena | 'command': ['a'], 'seats': 2, 'folder': 'out\\build' | folder: the path has a backslash
        arena | 'command': ['a'], 'seats': 2, 'memoryMax': 512       | 16MiB
        arena | 'command': ['a'], 'seats': 2, 'collections': ['.x']  | collections:
        """)
    void shouldNameTheLineAndTheCauseOfAMistake(final String name, final String keys, final String cause)
    {
        final CodedException refusal = assertThrows(CodedException.class,
            () -> EngineFile.read(name + ".json", "{" + keys.replace('\'', '"') + "}"));

        assertEquals(ErrorCode.VERSION_INVALID, refusal.error());
        assertTrue(refusal.getMessage().contains("engine-servers/" + name + ".json:1: "), refusal::getMessage);
        assertTrue(refusal.getMessage().contains(cause), refusal::getMessage);
    }
}
