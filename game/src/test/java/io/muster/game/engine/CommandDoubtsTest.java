package io.muster.game.engine;

import io.muster.node.error.CodedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CommandDoubtsTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'run', '${port}'                         | M1300 ${port} is not replaced
        'run', '--listen=0.0.0.0:$PORT'          | M1300 $PORT is not replaced
        'run', '$(MUSTER_PORT)'                  | M1300 $(MUSTER_PORT) is not replaced
        'run', '${PORT:-7777}'                   | M1300 ${PORT:-7777} is not replaced
        'run', '-port=%PORT%'                    | M1300 %PORT% is not replaced
        'run', '{{port}}'                        | M1300 {{port}} is no placeholder
        'sh', '-c', 'run <port>'                 | M1300 <port> is no placeholder
        'run', 'maps\\town'                      | M1300 maps?own has a backslash that JSON reads as an escape
        'run', '--log=${HOME}/report'            | M0932 --log=${HOME}/report reaches the server as it is
        'run', '>', 'log'                        | M0932 > reaches the server as it is
        'run', '-port {port}'                    | M0932 -port {port} reaches the server as one argument
        '/bin/sh', '-c', 'run ${port}'           | M0932 ${port} is a variable that Muster does not set
        'sh', '-c', 'port={port}; run ${port}'   |
        'bash', '-c', 'cd $HOME\\nrun $MUSTER_PORT' |
        'java', 'Game$Port', '%d%m', '-p={port}' |
        """)
    void shouldNameAWordThatTheServerGetsOtherwiseThanItLooks(final String words, final String expected)
    {
        final EngineFile file =
            EngineFile.read("arena.json", ("{'seats': 2, 'command': [" + words + "]}").replace('\'', '"'));
        final List<String> messages = new ArrayList<>();

        try
        {
            CommandDoubts.check(file, messages::add);
        }
        catch (final CodedException ex)
        {
            messages.add(ex.getMessage());
        }

        assertEquals(expected == null ? List.of() : List.of(expected), messages.stream()
            .map((it) -> it.replace("engine-servers/arena.json: command: ", "").split("[,;]")[0]).toList());
    }
}
