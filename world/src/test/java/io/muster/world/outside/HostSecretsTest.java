package io.muster.world.outside;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HostSecretsTest
{
    private static final String PROJECT = "550e8400-e29b-41d4-a716-446655440000";

    private final HostSecrets secrets = new HostSecrets("https://example.com/v1/entitlements/getUserByIdAndNameV2/" +
        PROJECT + "/Xq3vT9bLk2ZpR7mWc4YhN8sD?fields=subscriptions&api_key=open%2Fsesame+now",
        Map.of("Authorization", "DeepL-Auth-Key a-secret-of-the-studio", "X-Tenant", "northern-kingdoms",
        "Cookie", "id=c2VjcmV0IGNvb2tpZQ=="));

    @ParameterizedTest
    @ValueSource(strings = { "{\"entitlements\":[\"dlc\"]}", "/v1/entitlements/getUserByIdAndNameV2/" + PROJECT,
        "subscriptions", "northern-kingdoms", "DeepL-Auth-Key" })
    void shouldLeaveTheDataOfASuccessfulReply(final String body)
    {
        assertEquals(body, secrets.hiddenIn(200, body));
    }

    @ParameterizedTest
    @ValueSource(strings = { "a-secret-of-the-studio", "Xq3vT9bLk2ZpR7mWc4YhN8sD", "open%2Fsesame+now",
        "open/sesame now", "open\\/sesame+now", "c2VjcmV0IGNvb2tpZQ==" })
    void shouldHideAKeyInEachReply(final String key)
    {
        assertEquals(List.of("<***>", "<***>"),
            Stream.of(200, 401).map((status) -> secrets.hiddenIn(status, "<" + key + ">")).toList());
    }

    @Test
    void shouldHideInAnErrorWhatItQuotesFromTheRequest()
    {
        assertEquals("no entitlements at /v1***/*** for ***",
            secrets.hiddenIn(404, "no entitlements at /v1/entitlements/" + PROJECT + " for northern-kingdoms"));
    }
}
