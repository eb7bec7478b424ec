package org.quorate.conga.luci;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.conga.access.SessionLimits;
import org.quorate.conga.cli.ServerOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command line of luci(8). */
@Command(name = "luci", separator = " ", description = "Serves the web console.")
final class LuciOptions {
    @Mixin
    final ServerOptions server = new ServerOptions(8084);

    @Option(names = "-n", paramLabel = "name",
            description = "Another host name under which browsers reach it. May be repeated.")
    List<String> names = new ArrayList<>();

    @Option(names = "-i", paramLabel = "minutes", converter = Minutes.class,
            description = "End a session after this time without input (15).")
    Duration idle = SessionLimits.DEFAULT.idle();

    @Option(names = "-t", paramLabel = "minutes", converter = Minutes.class,
            description = "End a session after this time in all (480).")
    Duration total = SessionLimits.DEFAULT.total();

    static final class Minutes implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (!text.matches("[1-9]\\d{0,5}")) {
                throw new TypeConversionException("give a number of minutes");
            }
            return Duration.ofMinutes(Integer.parseInt(text));
        }
    }
}
