package io.muster.console.load;

import io.muster.console.command.JsonFileOption;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ReportOptionTest
{
    @Test
    void shouldRefuseTheFileOfTheJsonResult(@TempDir final Path folder)
    {
        final ReportOption report = CommandLine.populateCommand(new ReportOption(), "--report", folder + "/run");
        final JsonFileOption json = CommandLine.populateCommand(new JsonFileOption(), "--json", folder + "/./run");

        report.check(new JsonFileOption());
        assertEquals(ErrorCode.FILE_UNWRITABLE, assertThrows(CodedException.class, () -> report.check(json)).error());
    }
}
