package org.quorate.rgmanager.core.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.OcfName;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.change.Delta;
import org.quorate.rgmanager.core.traversal.CheckSlots;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.traversal.TreeTraversal;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.rgmanager.core.tree.Xml;
import org.quorate.time.Moment;

/** Which changes of an OCF agent's parameters are reloaded, and by which call. */
class OcfReloadTest {
    @ParameterizedTest(name = "OCF {0} with {1}: {2} {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # version | action       | parameter   | its marks      | calls
          1.1     | reload-agent | a           | reloadable='1' | reload-agent
          1.10    | reload-agent | a           | reloadable='1' | reload-agent
          1.1     | reload-agent | a           | ""             | stop start
          1.1     | reload       | a           | reloadable='1' | stop start
          1.0     | reload       | a           | ""             | reload
          1.0     | reload       | a           | unique='0'     | reload
          1.0     | reload       | a           | unique='1'     | stop start
          1.0     | reload-agent | a           | reloadable='1' | stop start
          1.0     | notify       | a           | ""             | stop start
        # A lock stands for these.
          1.0     | reload       | config_file | ""             | stop start
          1.1     | reload-agent | a           | reloadable='1' unique-group='g' | stop start
        """)
    void followsTheMetadata(String version, String action, String parameter, String marks, String calls) {
        var metaData = Xml.parse("<resource-agent name='T'><version> " + version + " </version><parameters>"
                + "<parameter name='" + parameter + "' " + marks + "/></parameters><actions><action name='" + action
                + "'/></actions></resource-agent>");
        var old = read(metaData, parameter + "='1'");
        var now = read(metaData, parameter + "='2'");
        old.tree().adopt(old.tree().roots().getFirst());
        var delta = Delta.mark(old, now);
        var made = traverse(old, Operation.CONDITIONAL_STOP);
        delta.carryOver();
        made.addAll(traverse(now, Operation.CONDITIONAL_START));
        assertThat(made).containsExactly(calls.split(" "));
    }

    private static ResourceConfiguration read(Element metaData, String parameter) {
        var reader = new ResourceRules.Reader().add("service.sh", Xml.parse(
                "<resource-agent name='service'><parameters><parameter name='name' primary='1'/></parameters>"
                + "</resource-agent>"));
        reader.addOcf(new OcfName("p", "T"), "/p/T", Optional.of(metaData), List.of());
        return ResourceConfiguration.read(Xml.parse("<cluster><rm><service name='s'><ocf name='r' provider='p'"
                + " type='T' " + parameter + "/></service></rm></cluster>"), reader.rules(), Defaults.FOR_INLINE);
    }

    private static List<String> traverse(ResourceConfiguration by, Operation operation) {
        var made = new ArrayList<String>();
        var traversal = TreeTraversal.of(by.tree(), operation, by.tree().roots().getFirst().resource(),
                CheckSlots.unlimited());
        var step = traversal.next(Moment.START);
        while (!(step instanceof TraversalStep.Finished)) {
            if (step instanceof TraversalStep.RunAgent call) {
                made.add(call.operation());
                step = traversal.on(new TraversalStep.OperationEnded(call.node(), 0), Moment.START);
            } else {
                step = traversal.next(Moment.START);
            }
        }
        return made;
    }
}
