package io.muster.console.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TryRulesCommandTest
{
    static final String RULES = """
        {"ruleLanguageVersion": "1.0", "playerAttributes": [{"name": "level", "type": "number", "default": 20}],
         "teams": [{"name": "side", "minPlayers": 1, "maxPlayers": 1, "quantity": 2}],
         "rules": [{"name": "near", "type": "batchDistance", "batchAttribute": "level", "maxDistance": 3}]}""";

    @Test
    void shouldSelectARuleSetAndNameTheAttributesThatItDoesNotRead(@TempDir final Path directory) throws IOException
    {
        final Path rules = Files.writeString(directory.resolve("rules.json"), """
            {"RuleSets": [{"RuleSetName": "sea", "RuleSetBody": "{}"}, {"RuleSetName": "pond", "RuleSetBody": BODY}]}"""
            .replace("BODY", RULES));
        final Path tickets = Files.writeString(directory.resolve("tickets.json"), """
            [{"id": "ola", "attributes": {"Level": 1}}, {"id": "pia", "attributes": {"Level": 70}}]""");
        final Path json = directory.resolve("result.json");
        final StringWriter err = new StringWriter();

        assertEquals(0, Muster.run(new PrintWriter(new StringWriter()), new PrintWriter(err),
            "match", "try", rules + "#pond", tickets.toString(), "--json", json.toString()), err::toString);

        final String note = "no rule reads the attribute Level, which 2 of 2 players sent; did you mean level?";
        final JsonNode result = new ObjectMapper().readTree(Files.readString(json));
        assertTrue(err.toString().contains("note: " + note), err::toString);
        assertEquals(note, result.at("/notes/0").asText());
        assertEquals("ola", result.at("/matches/0/teams/side_1/0").asText());
    }
}
