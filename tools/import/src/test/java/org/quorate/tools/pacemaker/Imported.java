package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.OcfFolder;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.prediction.Forecast;
import org.quorate.testing.PrintedText;
import org.quorate.votes.PredictionVotes;

/** One run of the command, on a machine without OCF agents unless a test gives some. */
record Imported(int status, String out, String err) {
    static final OcfFolder NO_AGENTS = new OcfFolder(Path.of("/nonexistent"));
    static final Import.Predictor NO_PREDICTIONS =
            _ -> new Forecast("", new PredictionVotes(true, 1, 1), 0, 0, List.of());
    private static final Set<String> WITH_IDS = Set.of("primitive", "group", "clone", "master", "bundle", "rsc_order",
            "rsc_colocation", "rsc_location", "rsc_ticket", "fencing-level", "alert");

    /** Without predictions, since this module does not have the cores of the daemons. */
    static Imported run(OcfFolder agents, byte[] input, String... arguments) {
        return run(agents, NO_PREDICTIONS, input, arguments);
    }

    static Imported run(OcfFolder agents, Import.Predictor predictor, byte[] input, String... arguments) {
        return run(agents, new AgentCatalogue(List.of()), predictor, input, arguments);
    }

    static Imported run(OcfFolder agents, AgentCatalogue fenceAgents, Import.Predictor predictor, byte[] input,
            String... arguments) {
        var out = new PrintedText();
        var err = new PrintedText();
        int status = new Import(agents, fenceAgents, predictor, new ByteArrayInputStream(input), out, err)
                .run(List.of(arguments));
        return new Imported(status, out.text(), err.text());
    }

    /** Imports a CIB from standard input, and checks what must hold for every result. */
    static Imported of(String cib, String... more) {
        byte[] bytes = cib.getBytes(UTF_8);
        return run(NO_AGENTS, bytes, Stream.concat(Stream.of("-"), Stream.of(more)).toArray(String[]::new))
                .verified(bytes);
    }

    /** It validates, names every id, repeats every note as a comment, and its status says whether it is complete. */
    Imported verified(byte[] cib) {
        assertThat(out).as(err).isNotEmpty();
        assertThat(ClusterValidation.of(ClusterFile.parse(out.getBytes(UTF_8))).problems()).noneMatch(Problem::isError);
        String text = out.replaceAll("\\s+", " ").replaceAll("- (?=-)", "-");
        Set<String> words = Arrays.stream(text.split("[ \",]|: ")).collect(Collectors.toSet());
        Element configuration = ClusterFile.parse(cib).root().orElseThrow().child("configuration").orElseThrow();
        assertThat(ServiceSettings.subtree(configuration).filter(element -> WITH_IDS.contains(element.name()))
                .map(element -> element.attribute("id", "")).filter(id -> id.matches("[\\w.-]+"))
                .filter(id -> !words.contains(id))).as("ids that are missing in%n%s", out).isEmpty();
        assertThat(notes().stream().filter(note -> !text.contains("<!-- " + note + " -->"))).isEmpty();
        assertThat(status).isEqualTo(notes().stream().anyMatch(note -> note.startsWith("left out")) ? 1 : 0);
        return this;
    }

    /** The lines of standard error without their places. */
    List<String> notes() {
        return err.lines().map(line -> line.replaceFirst("^.*?:[0-9]+: ", "")).toList();
    }

    /** The kinds of the notes on an id. */
    List<String> kinds(String id) {
        return notes().stream().map(note -> note.split(": ", 3)).filter(parts -> parts[1].equals(id))
                .map(parts -> parts[0]).distinct().toList();
    }

    /** The elements of these names, each in one line. */
    List<String> elements(String... names) {
        return ServiceSettings.subtree(root()).filter(element -> List.of(names).contains(element.name()))
                .map(Imported::line).toList();
    }

    /** Each service with its attributes, and its resources by name: {@code web autostart=0 (ip(app))}. */
    List<String> services() {
        return ServiceSettings.allOf(root()).values().stream().map(ServiceSettings::use)
                .map(service -> (service.attribute("name", "") + attributes(service, Set.of("name")) + " "
                        + tree(service)).strip()).toList();
    }

    private Element root() {
        return ClusterFile.parse(out.getBytes(UTF_8)).root().orElseThrow();
    }

    private static String tree(Element parent) {
        String children = parent.children().stream().filter(child -> !child.name().equals("action"))
                .map(child -> child.attribute("name", child.name()) + tree(child)).collect(Collectors.joining(" "));
        return children.isEmpty() ? "" : "(" + children + ")";
    }

    private static String line(Element element) {
        return element.name() + attributes(element, Set.of()) + element.children().stream()
                .map(child -> " [" + line(child) + "]").collect(Collectors.joining());
    }

    private static String attributes(Element element, Set<String> except) {
        return element.attributes().stream().filter(attribute -> !except.contains(attribute.name()))
                .map(attribute -> " " + attribute.name() + "=" + attribute.value()).collect(Collectors.joining());
    }
}
