package org.quorate.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.cli.CommandLine.LongOption;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.tools.cli.Program;

/** {@code ccs_config_dump}: prints the configuration in force, or the file's where no ccsd runs. */
public final class CcsConfigDump {
    private static final int FAILED = 255;
    private static final String HELP = """
            Usage:
              ccs_config_dump [options]

            Options:
              -r            print only the active configuration; do not fall back to the file
              -h, --help    print this help
              -V            print the version
            """;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;

    CcsConfigDump(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new CcsConfigDump(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> words) {
        var line = CommandLine.read("rhV", List.of(new LongOption("help", 'h', false)), words);
        if (line.has('h') || line.has('V')) {
            out.print(line.has('h') ? HELP : "ccs_config_dump " + Version.NUMBER + "\n");
            return 0;
        }
        if (line.mistake().filter(CommandLine.Wrong::isGarbled).isPresent()) {
            err.println("ccs_config_dump: " + line.mistake().get().getMessage());
            return 1;
        }
        var unknown = line.words().stream().findFirst().or(() -> line.mistake().map(CommandLine.Wrong::option));
        if (unknown.isPresent()) {
            err.println("unknown option: " + unknown.get().replaceFirst("^-", ""));
            err.print(HELP);
            return 1;
        }
        Optional<Element> root = configuration(line.has('r'));
        if (root.isEmpty()) {
            return FAILED;
        }
        StringBuilder text = new StringBuilder("<?xml version=\"1.0\"?>\n");
        print(root.get(), "", text);
        out.writeBytes(text.toString().getBytes(UTF_8));
        out.flush();
        return 0;
    }

    private Optional<Element> configuration(boolean running) {
        try (CcsClient client = CcsClient.connect(paths, "ccs_config_dump")) {
            return ClusterFile.parse(client.document().document()).root();
        } catch (IOException none) {
            return running ? Optional.empty() : ClusterFile.read(paths.clusterConf()).root();
        }
    }

    private static void print(Element element, String indent, StringBuilder text) {
        text.append(indent).append('<').append(element.name());
        for (Element.Attribute attribute : element.attributes()) {
            text.append(' ').append(attribute.name()).append("=\"").append(escaped(attribute.value())).append('"');
        }
        if (element.children().isEmpty()) {
            text.append(element.text().isEmpty() ? "/>\n" : ">" + escaped(element.text()) + "</" + element.name()
                    + ">\n");
            return;
        }
        text.append(">\n");
        element.children().forEach(child -> print(child, indent + "\t", text));
        text.append(indent).append("</").append(element.name()).append(">\n");
    }

    private static String escaped(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                .replace("'", "&apos;").replace("\n", "&#10;").replace("\t", "&#9;").replace("\r", "&#13;");
    }
}
