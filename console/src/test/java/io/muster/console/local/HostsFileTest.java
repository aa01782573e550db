package io.muster.console.local;

import io.muster.console.operate.node.HostedNodes;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class HostsFileTest
{
    private static final String VALID = """
        {"statusTokenFile": "s", "hostTokenFile": "h", "nodes": [
          {"name": "master-0", "id": 0, "host": "::1", "statusPort": 20007, "agentPort": 8079},
          {"name": "game-2", "id": 502, "host": "::1", "statusPort": 8083, "agentPort": 8079},
          {"name": "game-1", "id": 501, "host": "localhost", "statusPort": 8082, "agentPort": 8078}]}""";

    @TempDir
    private Path folder;

    @Test
    void shouldNameTheAgentOfEachNode() throws IOException
    {
        assertEquals(List.of("[::1]:8079", "[::1]:8079", "localhost:8078"),
            read(VALID).nodes().stream().map(HostsFile.ListedNode::agent).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "game-1 | arena", "master-0 | master-1", "8082 | 80820", "localhost | local host", "501 | 0",
        "502 | 501", "8078 | 0", "8083 | 20007",
        "hostTokenFile | token", "]} | , null]}", "]} | ]", "master-0\", \"id\": 0 | game-1\", \"id\": 1" })
    void shouldRefuseAMalformedFile(final String text, final String replacement)
    {
        assertEquals(ErrorCode.CONFIG_MALFORMED,
            assertThrows(CodedException.class, () -> read(VALID.replace(text, replacement))).error());
    }

    @Test
    void shouldListNodesWithoutAgentsButNotOperateThem() throws IOException
    {
        final HostsFile hosts = read(VALID.replace("\"h\"", "\"\"").replaceAll("807\\d", "0"));

        assertEquals(3, hosts.nodes().size());
        assertEquals(ErrorCode.HOST_REFUSED,
            assertThrows(CodedException.class, () -> new HostedNodes(hosts, "ada", "")).error());
    }

    private HostsFile read(final String text) throws IOException
    {
        return HostsFile.read(Files.writeString(folder.resolve("hosts.json"), text));
    }
}
