package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.operate.node.HostedNodes;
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
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "8083, \"agentPort\": 8079} | 8083, \"agentPort\": 8079}]} | :3: text follows the end",
        "\"id\": 501 | \"id\": 501, \"id\": 503 | :4: nodes[2].id is given twice",
        "20007 | 20.007 | :2: nodes[0].statusPort: \"20.007\" is ambiguous",
        "\"localhost\" | null | :4: nodes[2]: the key host is missing or null",
        "\"id\": 0 | \"Id\": 0 | :2: nodes[0].Id: there is no such key",
        "\"localhost\" | [] | :4: nodes[2].host: expected a text in quotes",
        "\"localhost\" | \u201Clocalhost\u201D | :4: single and typographic quotes",
        "]} | ] | :4: the file ends too early" })
    void shouldNameTheLineAndTheCause(final String text, final String replacement, final String message)
    {
        final String refusal =
            assertThrows(CodedException.class, () -> read(VALID.replace(text, replacement))).getMessage();

        assertTrue(refusal.contains("hosts.json" + message), refusal);
    }

    @Test
    void shouldRefuseNodesThatFollowTheEnd()
    {
        final String text = """
            {"statusTokenFile": "status.token", "hostTokenFile": "", "nodes": [
             {"name": "master-0", "id": 0, "host": "127.0.0.1", "statusPort": 4107, "agentPort": 0}]},
             {"name": "game-1", "id": 21, "host": "127.0.0.1", "statusPort": 4152, "agentPort": 0}]}
            """;

        final String refusal = assertThrows(CodedException.class, () -> read(text)).getMessage();

        assertTrue(refusal.matches("M0102 .*hosts.json:2: text follows the end .*"), refusal);
    }

    @Test
    void shouldReadNullAsNoPort() throws IOException
    {
        final String withoutAgents = "{\"statusTokenFile\": \"t\", \"hostTokenFile\": \"\", \"nodes\": [{\"name\": " +
            "\"master-0\", \"id\": 0, \"host\": \"localhost\", \"statusPort\": 4107, \"agentPort\": null}]}";

        assertEquals(0, read(withoutAgents).nodes().get(0).agentPort());
    }

    @Test
    void shouldReadCommentsAndTrailingCommas() throws IOException
    {
        assertEquals(read(VALID), read("\uFEFF// Ada's nodes\r\n" + VALID.replace("}]}", "},],}\r\n# end")));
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
