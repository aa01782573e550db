package io.muster.game.runner;

import io.muster.game.purchase.Purchase;
import io.muster.game.purchase.Receipt;
import io.muster.game.runner.CallEffect.Verb;
import io.muster.game.web.WebRequest;
import io.muster.game.web.WebResponse;

import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The effects of one run that concern other systems: requests by HTTP, and purchases. */
record OutsideEffects(RunningCall call, CallReads reads)
{
    private static final int TARGET_BYTES_MAX = 2_048;
    private static final int PROOF_BYTES_MAX = 1_024;

    /** @param then the record's name and JSON, as for a timer. */
    void request(final WebRequest request, final String then)
    {
        final String body = call.within(request.body() instanceof Record value ?
            Json.print(JsonValues.treeOf(value)) : (String)request.body());
        final boolean hasBody = request.method().matches("POST|PUT");
        call.refuseUnless(request.host().matches("[a-z][a-z0-9-]{0,31}"), "WRITE_MALFORMED",
            "a request names its host as the operator has listed it, and not by a URL");
        call.refuseUnless((hasBody || request.method().matches("GET|DELETE") && body.isEmpty()) &&
            request.type().matches("[ -~]{0,100}") && request.query().size() % 2 == 0, "WRITE_MALFORMED",
            "only POST and PUT have a body, whose type is a line of ASCII");
        // Servers resolve such segments also if they are encoded, and some decode a slash first.
        call.refuseUnless(request.path().stream().flatMap((it) -> Stream.of(it.split("[/\\\\]", -1)))
            .noneMatch((it) -> it.matches("\\.{0,2}(;.*)?")), "WRITE_MALFORMED",
            "a segment of a path must not be empty, . or ..");
        final String target = targetOf(request);
        call.refuseUnless(target.length() <= TARGET_BYTES_MAX, "PAYLOAD_TOO_LARGE",
            "the path and the query have at most " + TARGET_BYTES_MAX + " bytes");
        final String[] recordAndValue = then.split(" ", 2);
        call.add(Verb.REQUEST, request.host(), 0, 0, recordAndValue[0] + " " + Json.print(new TreeMap<>(Map.of(
            "method", request.method(), "target", target, "type", request.type(), "body", body,
            "value", recordAndValue[1]))));
    }

    private static String targetOf(final WebRequest request)
    {
        final StringBuilder target = new StringBuilder();
        request.path().forEach((it) -> target.append('/').append(encoded(it)));
        for (int i = 0; i < request.query().size(); i++)
        {
            target.append(i == 0 ? '?' : i % 2 == 0 ? '&' : '=').append(encoded(request.query().get(i)));
        }
        return target.toString();
    }

    private static String encoded(final String text)
    {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    WebResponse response()
    {
        return OtherOwners.recordOf(reads.ask("response"), WebResponse.class)
            .orElseThrow(() -> new IllegalStateException("only the record of a request arrives with a response"));
    }

    /** A body that does not fit is a fault of the other system, which no release can correct. */
    <T> Optional<T> response(final Class<T> record)
    {
        final String body = response().body();
        ConfigTypes.check("the response", record);
        try
        {
            return OtherOwners.recordOf(Json.parse("the response", body), record);
        }
        catch (final IllegalArgumentException ex)
        {
            return Optional.empty();
        }
    }

    Purchase redeem(final Receipt receipt)
    {
        call.refuseUnless(call.accountId() != 0, "ACCOUNT_REQUIRED", "");
        call.refuseUnless(receipt.proof().matches("[!-~]{1," + PROOF_BYTES_MAX + "}"), "RECEIPT_INVALID",
            "the proof is no id or token of a store");
        final Map<?, ?> verdict = (Map<?, ?>)reads.ask("receipt", receipt.store().name(), receipt.proof());
        call.refuseUnless(verdict.get("code") == null, (String)verdict.get("code"), (String)verdict.get("detail"));
        final Purchase purchase = OtherOwners.recordOf(verdict, Purchase.class).orElseThrow();
        final String key = purchase.store() + " " + purchase.id();
        call.refuseUnless(call.effects().noneMatch((it) -> it.kind() == Verb.REDEEM &&
            it.name().equals(CallInput.nameOfFact(key))), "KEY_CLAIMED", "");
        call.add(Verb.REDEEM, CallInput.nameOfFact(key), 0, 0, Json.print(verdict));
        return purchase;
    }
}
