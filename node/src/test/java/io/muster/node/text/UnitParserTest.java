package io.muster.node.text;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UnitParserTest
{
    @Test
    void shouldReadWholeNumbersWithSeparators()
    {
        expect(30_000, UnitParser::wholeNumber, "30000|+30000|30_000|30,000|30 000|30\u202F000|30'000|3e4|30000.0|" +
            "\u00A030000 |\uFF13\uFF10000");
        expect(1_000_000, UnitParser::wholeNumber, "1,000,000|1.000.000|10,00,000|1E+06");
        expect(-5, UnitParser::wholeNumber, "-5|\u22125");
        assertEquals(Long.MIN_VALUE, UnitParser.wholeNumber(Long.toString(Long.MIN_VALUE)));
    }

    @Test
    void shouldReadEveryUnitAsHoconDefinesIt()
    {
        for (final String unit : ("ns nano nanos nanosecond nanoseconds us micro micros microsecond microseconds " +
            "ms milli millis millisecond milliseconds s second seconds m minute minutes h hour hours d day days")
            .split(" "))
        {
            assertEquals(ConfigFactory.parseString("a = 3 " + unit).getDuration("a").toNanos(),
                UnitParser.durationNs("3 " + unit), unit);
        }
        for (final String unit : ("B b byte bytes kB kilobyte kilobytes MB megabytes GB gigabytes TB terabytes PB " +
            "petabytes EB exabytes K k Ki KiB kibibyte kibibytes M m Mi MiB mebibytes G g Gi GiB gibibytes T t Ti " +
            "TiB tebibytes P p Pi PiB pebibytes E e Ei EiB exbibytes").split(" "))
        {
            assertEquals(ConfigFactory.parseString("a = 3 " + unit).getBytes("a"), UnitParser.bytes("3" + unit), unit);
        }
    }

    @Test
    void shouldReadDecimalsAndOtherUsualSpellings()
    {
        expect(90_000_000_000L, UnitParser::durationNs,
            "1.5m|1m30s|1 minute 30 seconds|90 Sec|90S|9e4ms|90_000\u00A0ms");
        expect(500_000, UnitParser::durationNs, "500\u00B5s|0.500ms|.5ms");
        expect(0, UnitParser::durationNs, "0|0s");
        expect(1536, UnitParser::bytes, "1.5k|1,536|1.5 kib");
    }

    @Test
    void shouldRefuseWhatHasTwoMeanings()
    {
        expectRefusal("is ambiguous: '.' may separate thousands or decimals; write 30000 or 30",
            UnitParser::wholeNumber, "30.000");
        expectRefusal("is ambiguous: ',' may separate thousands or decimals; write 1125s or 1.1250s",
            UnitParser::durationNs, "1,125 s");
        expectRefusal("is ambiguous", UnitParser::wholeNumber, "1,5|1.500|30,00|1,2,3|1.000,000");
        expectRefusal("is ambiguous", UnitParser::durationNs, "1,5s|1.500s|1,500ms|3M");
        expectRefusal("is ambiguous", UnitParser::bytes, "64KB|2gb|8Mb|1,5g|1,024k|65.536");
    }

    @Test
    void shouldRefuseEverythingElse()
    {
        expectRefusal("is not a whole number", UnitParser::wholeNumber, "|1.5|30k|0x10|1 2|--1|+-1|1e99|_1|1..2");
        expectRefusal("is not a duration", UnitParser::durationNs, "|4|1m30|-1s|s|1 fortnight|0.1ns|1000000d");
        expectRefusal("is not a size", UnitParser::bytes, "|1.5|-1|8e|1ZB|1 bit");
    }

    private static void expect(final long value, final ToLongFunction<String> parser, final String texts)
    {
        Stream.of(texts.split("\\|")).forEach((text) -> assertEquals(value, parser.applyAsLong(text), text));
    }

    private static void expectRefusal(final String start, final ToLongFunction<String> parser, final String texts)
    {
        for (final String text : texts.split("\\|"))
        {
            final String refusal =
                assertThrows(IllegalArgumentException.class, () -> parser.applyAsLong(text), text).getMessage();
            assertTrue(refusal.startsWith(start), text + " " + refusal);
        }
    }
}
