package io.muster.world.account;

import io.muster.codecs.RefusalCode;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules for a new password: its length, and that it is not among the first guesses of an attacker. */
final class PasswordRules
{
    private static final int CHARACTERS_MIN = 8;
    private static final int CHARACTERS_MAX = 128;
    /** A common word, which a few digits and an exclamation mark do not improve. */
    private static final Pattern COMMON_WORD = Pattern.compile("""
        ( p[a@]ssw[o0]rd | passwort | qwerty | azerty | qwertz | abc | abcd | admin | administrator | letmein | welcome
        | changeme | iloveyou | sunshine | princess | football | baseball | basketball | superman | batman | starwars
        | pokemon | minecraft | fortnite | computer | internet | whatever | trustno | monkey | dragon | master | shadow
        | secret | michelle | jennifer | chocolate | liverpool | butterfly | muster | player | test | 1q2w3e4r(5t)?
        | q1w2e3r4(t5)? | 1qaz2wsx | zaq12wsx | qazwsxedc | 1234qwer | qwer | asdf | asdfasdf | 123123123 | 11223344
        ) \\d{0,6} !?""", Pattern.COMMENTS);
    private static final Pattern REPETITION = Pattern.compile("(.{1,4})\\1+");
    private static final List<String> SEQUENCES = List.of("012345678901234567890", "12345678910", "09876543210",
        "abcdefghijklmnopqrstuvwxyz", "qwertyuiopasdfghjklzxcvbnm", "qwertzuiop", "azertyuiop");

    private PasswordRules()
    {
    }

    /** Refuses with PASSWORD_WEAK, or with CREDENTIAL_MALFORMED if the password is not UTF-8. */
    static void check(final byte[] password)
    {
        final String text;
        try
        {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(password)).toString();
        }
        catch (final CharacterCodingException ex)
        {
            throw new AccountRefusal(RefusalCode.CREDENTIAL_MALFORMED);
        }
        final int characters = text.codePointCount(0, text.length());
        AccountRefusal.require(characters >= CHARACTERS_MIN && characters <= CHARACTERS_MAX &&
            !isCommon(text.toLowerCase(Locale.ROOT)), RefusalCode.PASSWORD_WEAK);
    }

    private static boolean isCommon(final String text)
    {
        return COMMON_WORD.matcher(text).matches() || REPETITION.matcher(text).matches() ||
            SEQUENCES.stream().anyMatch((sequence) -> sequence.contains(text));
    }
}
