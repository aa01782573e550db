package io.muster.failover.conversation.runner;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A field of a message, and its values as text.
 *
 * @param type      a primitive type of SBE, or Keyword.
 * @param bytes     0 for data of variable length.
 * @param constants of an enum, by their names.
 */
record WireField(String name, String type, int bytes, Map<String, String> constants, int since)
{
    private static final String KEYWORD_DIGITS = " -.0123456789_abcdefghijklmnopqrstuvwxyz";
    private static final int BASE = KEYWORD_DIGITS.length();

    /** @param text null for zero or empty. */
    byte[] encode(final String text)
    {
        if (text == null)
        {
            return new byte[bytes];
        }
        if (type.equals("char"))
        {
            final byte[] all = text.startsWith("0x") ? HexFormat.of().parseHex(text.substring(2)) :
                text.getBytes(UTF_8);
            Phrase.require(bytes == 0 || all.length <= bytes, name + " has at most " + bytes + " bytes");
            return bytes == 0 ? all : Arrays.copyOf(all, bytes);
        }
        return Arrays.copyOf(
            ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(bitsOf(text)).array(), bytes);
    }

    private long bitsOf(final String text)
    {
        if (type.equals("Keyword"))
        {
            Phrase.require(text.matches("[-.0-9_a-z]{0,12}"), name + " cannot be " + text);
            return text.chars().mapToLong(KEYWORD_DIGITS::indexOf).reduce(0, (sum, digit) -> sum * BASE + digit);
        }
        if (type.equals("double"))
        {
            return Double.doubleToLongBits(Double.parseDouble(text));
        }
        final String number = constants.getOrDefault(text, text);
        final boolean isSigned = type.startsWith("int");
        Phrase.require(number.matches(isSigned ? "-?\\d+" : "\\d+") &&
            new BigInteger(number).bitLength() <= Byte.SIZE * bytes - (isSigned ? 1 : 0), name + " cannot be " + text);
        return new BigInteger(number).longValue();
    }

    String decode(final byte[] value)
    {
        if (type.equals("char"))
        {
            final String text = bytes == 0 ? new String(value, UTF_8) : new String(value, UTF_8).replace("\0", "");
            return text.matches("[^\\p{Cc}\\uFFFD]*") ? text : "0x" + HexFormat.of().formatHex(value);
        }
        final long bits = ByteBuffer.wrap(Arrays.copyOf(value, Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN).getLong();
        final int unused = Long.SIZE - Byte.SIZE * bytes;
        final String text = switch (type)
        {
            case "Keyword" -> wordOf(bits);
            case "double" -> Double.toString(Double.longBitsToDouble(bits));
            default -> type.startsWith("int") ? Long.toString(bits << unused >> unused) : Long.toUnsignedString(bits);
        };
        return constants.keySet().stream().filter((it) -> constants.get(it).equals(text)).findFirst().orElse(text);
    }

    private static String wordOf(final long bits)
    {
        return bits == 0 ? "" :
            wordOf(Long.divideUnsigned(bits, BASE)) + KEYWORD_DIGITS.charAt((int)Long.remainderUnsigned(bits, BASE));
    }
}
