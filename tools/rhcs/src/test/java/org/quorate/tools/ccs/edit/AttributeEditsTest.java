package org.quorate.tools.ccs.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;
import org.quorate.testing.PrintedText;

/** {@code ccs_tool set}, {@code unset} and {@code maintenance}, without a cluster that runs. */
class AttributeEditsTest {
    private static final String FILE = """
            <?xml version="1.0"?>
            <cluster name="AMHA" config_version="6">
              <cman   expected_votes='3'
                      port="5405"/> <!-- ours -->
              <clusternodes>
                <clusternode name="n1" nodeid="1" votes="1"/>
                <clusternode name="n2" nodeid="2"/>
                <clusternode name="n3" nodeid="3"/>
              </clusternodes>
              <rm>
                <resources>
                  <ip address="10.0.0.9"/>
                  <ip address="10.0.0.8"/>
                </resources>
                <service name="web" recovery="relocate">
                  <ip ref="10.0.0.9"/>
                </service>
              </rm>
            </cluster>
            """;

    @TempDir
    Path root;

    private final PrintedText out = new PrintedText();
    private final PrintedText err = new PrintedText();
    private final FakeUpdate update = new FakeUpdate(out);
    private Path file;

    @BeforeEach
    void prepare() throws Exception {
        file = Files.createDirectories(root.resolve("etc/cluster")).resolve("cluster.conf");
        Files.writeString(file, FILE);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # command     | path or node                                        | value    | was                 | is
        set           | /cluster/cman/@expected_votes                       | 5        | 's='3''             | 's='5''
        set           | //@port                                             | 5999     | "5405"              | "5999"
        set           | /cluster/clusternodes/clusternode[@name="n2"]/@votes | 2       | id="2"              | \
        id="2" votes="2"
        set           | /cluster/clusternodes/clusternode[3]/@votes         | 0        | id="3"              | \
        id="3" votes="0"
        set           | //service[@name='web']/@recovery                    | restart  | relocate            | restart
        set           | //service/@__max_restarts                           | 3        | "relocate"          | \
        "relocate" __max_restarts="3"
        set           | //service/attribute::recovery                       | ``       | "relocate"          | ""
        set           | /cluster/rm/resources/ip[@address="10.0.0.8"]/@monitor_link | 0 | 0.8"              | \
        0.8" monitor_link="0"
        unset         | /cluster/clusternodes/clusternode[@name="n1"]/@votes |         | ` votes="1"`        | ``
        unset         | /cluster/cman/@expected_votes                       |          | `   expected_votes='3'` | ``
        """)
    void changesOnlyOneAttribute(String command, String path, String value, String was, String is)
            throws Exception {
        assertThat(value == null ? run(command, path) : run(command, path, value)).as(err.text()).isZero();
        assertThat(file).content().isEqualTo(FILE.replace("\"6\"", "\"7\"").replace(bare(was), bare(is)));
        assertThat(update.forced).containsExactly(false);
        assertThat(out.text() + err.text()).isEqualTo("running ccs_tool update...\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        /cluster/totem/@token         | 3000      | <totem token="3000"/></cluster>
        /cluster/cman/multicast/@addr | 239.1.1.1 | <cman><multicast addr="239.1.1.1"/></cman></cluster>
        """)
    void setAddsAMissingSection(String path, String value, String end) throws Exception {
        Files.writeString(file, FILE.replaceFirst("<cman[^>]*>", ""));
        assertThat(run("set", path, value)).as(err.text()).isZero();
        assertThat(Files.readString(file).replaceAll(">\\s+", ">")).endsWith(end);
    }

    @Test
    void refusesANodeNameThatEndsWithASpace() throws Exception {
        assertThat(run("set", "//clusternode[1]/@name", "n1 ")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("ccs_tool: node name \"n1 \" can never resolve; use \"n1\"\n");
    }

    @Test
    void repairsAnEmptyLineBeforeTheDeclaration() throws Exception {
        Files.writeString(file, "\n" + FILE);
        assertThat(run("set", "//@port", "5999")).isZero();
        assertThat(file).content().startsWith("<?xml").contains("5999");
    }

    @Test
    void namesACommentBeforeTheDeclaration() throws Exception {
        Files.writeString(file, "<!-- ours -->\n" + FILE);
        assertThat(run("set", "//@port", "5999")).isEqualTo(1);
        assertThat(err.text()).contains(file + ":2:1: error", "<?xml is not at the start of the file");
    }

    @Test
    void addfsDetectsTheTypeUnlessItIsGiven() throws Exception {
        assumeTrue(Stream.of("/sbin/mkfs.ext4", "/sbin/blkid").map(Path::of).allMatch(Files::isExecutable),
                "needs mkfs.ext4 and blkid");
        String image = Files.write(root.resolve("image"), new byte[4 << 20]).toString();
        assertThat(typeAdded("data", image, "/data")).as("nothing to detect").isEqualTo("ext3");
        assertThat(new ProcessBuilder("/sbin/mkfs.ext4", "-qF", image).start().waitFor()).isZero();
        assertThat(typeAdded("data", image, "/data")).isEqualTo("ext4");
        assertThat(typeAdded("-t", "xfs", "data", image, "/data")).isEqualTo("xfs");
    }

    private String typeAdded(String... arguments) throws Exception {
        Files.writeString(file, FILE);
        assertThat(run("addfs", arguments)).as(err.text()).isZero();
        return Files.readString(file).replaceFirst("(?s).*fstype=\"(\\w+)\".*", "$1");
    }

    /** A value that begins with a quote stands in two of them. */
    private static String bare(String text) {
        return text.startsWith("'") ? text.substring(1, text.length() - 1) : text;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # path, the value being 1                  | what is told; P is the path, N that of all nodes
        /cluster/clusternodes/clusternode/@votes   | `P matches 3 elements; use one of \
        'N[@name="n1"]/@votes', 'N[@name="n2"]/@votes', 'N[@name="n3"]/@votes'`
        //clusternode[@name="n4"]/@votes           | `P matches nothing; candidates: \
        'N[@name="n1"]/@votes', 'N[@name="n2"]/@votes', 'N[@name="n3"]/@votes'`
        /cluster/clusternodes/clusternode[@name=n1]/@votes | `P matches nothing; candidates: \
        'N[@name="n1"]/@votes', 'N[@name="n2"]/@votes', 'N[@name="n3"]/@votes'`
        /cman/@expected_votes                      | P matches nothing; candidates: /cluster/cman/@expected_votes
        cman/@expected_votes                       | P matches nothing; candidates: /cluster/cman/@expected_votes
        /cluster/cman/expected_votes               | P matches nothing; candidates: /cluster/cman/@expected_votes
        /cluster/cmann/@expected_votes             | P matches nothing; candidates: /cluster/cman, \
        /cluster/clusternodes, /cluster/rm
        /cluster/cman/multicast/@adr               | P matches nothing; candidates: /cluster/cman
        /cluster/cman                              | P does not select a single attribute; use one of \
        /cluster/cman/@expected_votes, /cluster/cman/@port
        /cluster/cman/@*                           | P does not select a single attribute; use one of \
        /cluster/cman/@expected_votes, /cluster/cman/@port
        //@name                                    | `P matches 5 elements; use one of /cluster/@name, \
        'N[@name="n1"]/@name', 'N[@name="n2"]/@name', 'N[@name="n3"]/@name', /cluster/rm/service/@name`
        //@nothing                                 | P matches nothing; candidates: /cluster
        /@name                                     | P matches nothing; candidates: /cluster/@name
        /                                          | P matches nothing; candidates: /cluster
        /cluster/cman[/@x                          | `P is not an attribute path; for example, use \
        '/cluster/clusternodes/clusternode[@name="node1"]/@votes'`
        count(//cman)                              | `P is not an attribute path; for example, use \
        '/cluster/clusternodes/clusternode[@name="node1"]/@votes'`
        /cluster/@config_version                   | config_version is incremented automatically with each change
        """)
    void refusesAnAmbiguousPathWithSuggestions(String path, String told) throws Exception {
        assertThat(run("set", path, "1")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("ccs_tool: " + told.replaceFirst("^P ", path + " ")
                .replace("N[", "/cluster/clusternodes/clusternode[") + "\n");
        assertThat(file).content().isEqualTo(FILE);
        assertThat(update.forced).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # command                                     | what is told
        set //cman/@port 70000                        | `port "70000" of cman is not a whole number from 2 to 65535; \
        correct it`
        set //clusternode[1]/@nodeid 2                | `nodeid 2 of "n2" is already used by "n1" (line 6); choose \
        another`
        unset //clusternode[1]/@nodeid                | `clusternode "n1" has no nodeid, but other nodes do; ccs_tool \
        addnodeids adds it`
        unset //service/@name                         | service has no name; set its name
        unset //service/@domain                       | /cluster/rm/service has no attribute domain; it has name, \
        recovery
        set //cman/@port 1 2                          | unexpected 2; quote a value that contains spaces
        set /cluster/cman/@a&b 1                      | /cluster/cman/@a&b matches nothing; candidates: /cluster/cman
        set /cluster/totem/@token 1                   | `token 1 ms is too short for nodes to respond; use 300 or more`
        maintenance n4 on                             | node n4 does not exist in F; it has n1, n2, n3
        maintenance n1 yes                            | maintenance must be on or off, not yes
        """)
    void refusesInvalidEditsAndKeepsTheFile(String command, String told) throws Exception {
        var words = List.of(command.split(" "));
        assertThat(run(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new))).isEqualTo(1);
        assertThat(err.text()).isEqualTo("ccs_tool: " + told.replace("in F", "in " + file) + "\n");
        assertThat(file).content().isEqualTo(FILE);
        assertThat(update.forced).isEmpty();
    }

    @Test
    void anUnknownAttributeIsFoundAsByTheValidatorWhereNoUpdateSaysSo() throws Exception {
        update.outcome = Edits.Outcome.AT_START;
        assertThat(run("set", "//service/@recovry", "restart")).isZero();
        assertThat(run("set", "-C", "//cman/@two_nodes", "1")).isZero();
        assertThat(err.text().lines()).satisfiesExactly(
                line -> assertThat(line).startsWith(file + ":15:").contains("warning: unknown attribute recovry of"),
                line -> assertThat(line).startsWith(file + ":3:").contains("unknown attribute two_nodes of cman"));
    }

    @Test
    void forceAllowsErrorsInADraft() throws Exception {
        assertThat(run("set", "-C", "//resources/ip[1]/@address", "10.0.0.7")).isEqualTo(1);
        assertThat(err.text()).contains("(--force writes it anyway, so that a later change can fix it)");
        assertThat(run("set", "-C", "--force", "//resources/ip[1]/@address", "10.0.0.7")).isZero();
        assertThat(run("set", "//service/ip/@ref", "10.0.0.7")).isZero();
        assertThat(update.forced).hasSize(1);
        assertThat(file).content().isEqualTo(FILE.replace("\"6\"", "\"8\"").replace("10.0.0.9", "10.0.0.7"));
    }

    @ParameterizedTest
    @CsvSource({"REFUSED", "UNSAFE"})
    void keepsTheFileIfTheUpdateFails(Edits.Outcome refusal) throws Exception {
        update.outcome = refusal;
        assertThat(run("set", "//cman/@expected_votes", "1")).isEqualTo(1);
        assertThat(run("maintenance", "--force", "n1", "on")).isEqualTo(1);
        assertThat(update.forced).containsExactly(false, true);
        assertThat(file).content().isEqualTo(FILE);
    }

    @Test
    void dryRunChecksTheEditedFile() throws Exception {
        assertThat(run("set", "--dry-run", "//cman/@port", "5999")).isZero();
        assertThat(out.text()).isEqualTo(FILE.replace("\"6\"", "\"7\"").replace("5405", "5999"));
        assertThat(file).content().isEqualTo(FILE);
        assertThat(update.forced).isEmpty();
    }

    @Test
    void skipsAnUnchangedValueUnlessItIsInactive() throws Exception {
        assertThat(run("set", "//cman/@expected_votes", "3")).isZero();
        assertThat(run("maintenance", "n1", "off")).isZero();
        assertThat(out.text()).isEqualTo((file + " already has this setting; nothing was changed\n").repeat(2));
        assertThat(file).content().isEqualTo(FILE);
        update.inForce = false;
        assertThat(run("set", "//cman/@expected_votes", "3")).isZero();
        assertThat(update.forced).hasSize(1);
        assertThat(file).content().isEqualTo(FILE.replace("\"6\"", "\"7\""));
    }

    @Test
    void maintenanceIsAnAttributeOfTheNodeAndListed() throws Exception {
        assertThat(run("lsnode")).isZero();
        var before = out.text();
        assertThat(run("maintenance", "n2", "on")).isZero();
        assertThat(file).content().isEqualTo(FILE.replace("\"6\"", "\"7\"")
                .replace("nodeid=\"2\"", "nodeid=\"2\" maintenance=\"1\""));
        out.clear();
        assertThat(run("lsnode")).isZero();
        assertThat(out.text()).isEqualTo(before.replace("version: 6", "version: 7") + "\nIn maintenance: n2\n");
        assertThat(run("maintenance", "n2", "off")).isZero();
        assertThat(file).content().isEqualTo(FILE.replace("\"6\"", "\"8\""));
    }

    @Test
    void maintenanceWaitsOnlyForAChangeThatIsInForce() {
        assertThat(run("maintenance", "n2", "on", "--wait", "-C")).isEqualTo(1);
        assertThat(run("maintenance", "n2", "on", "--wait", "--timeout", "x")).isEqualTo(1);
        update.outcome = Edits.Outcome.REFUSED;
        assertThat(run("maintenance", "n2", "on", "--wait")).isEqualTo(1);
        assertThat(file).content().isEqualTo(FILE);
        assertThat(out.text()).doesNotContain("waits");

        update.outcome = Edits.Outcome.IN_FORCE;
        assertThat(run("maintenance", "n2", "on", "--wait", "--timeout=2m")).isZero();
        assertThat(run("maintenance", "n2", "on", "--wait")).isZero();
        assertThat(out.text()).containsSubsequence("waits for 120 s", "nothing was changed", "waits for 600 s");
    }

    private int run(String command, String... words) {
        return new Edits(new Paths(root), out, err, update).run(command, List.of(words));
    }
}
