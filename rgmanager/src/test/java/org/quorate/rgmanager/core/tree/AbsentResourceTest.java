package org.quorate.rgmanager.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.traversal.CheckSlots;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.traversal.TraversalStep.OperationEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.traversal.TreeTraversal;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.time.Moment;

/** Resources whose agent is not installed. */
class AbsentResourceTest {
    private static ResourceConfiguration read(String service, Defaults defaults) {
        return ResourceConfiguration.read(Xml.parse("<cluster><rm><shared name='s'>" + service + "</shared></rm>"
                + "</cluster>"), Agents.rules(), defaults);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # below the service | what it lacks | because
          <drbd name='r0'><address address='1'/></drbd> | drbd:r0 | one that nobody has
          <address address='1'><drbd name='r0'/></address> | drbd:r0 | at any depth
          <drbd ref='r0'/> | drbd:r0 | also where it is referred to
          <own/><own/> | own: | a type of one's own needs no attribute
          <action name='start' timeout='5'/> | - | this changes an action
          <failoverdomain name='d'/> | - | this belongs elsewhere, and the validator says so
          <address address='1'/> | - | its agent is there
        """)
    void aServiceLacks(String below, String lacking, String because) {
        var kept = read(below, Defaults.FOR_INLINE);
        var root = kept.tree().roots().getFirst();
        assertThat(root.lacking().orElse("-")).as(because).startsWith(lacking);
        assertThat(kept.messages().stream().anyMatch(m -> m.odd() && m.text().contains("cannot run on this node")))
                .isEqualTo(!lacking.equals("-"));
        assertThat(read(below, Defaults.FOR_ALL).tree().roots().getFirst().lacking()).as("rg_test leaves it out")
                .isEmpty();
    }

    private static List<String> traverse(ResourceConfiguration configuration, Operation operation) {
        var said = new ArrayList<String>();
        var root = configuration.tree().roots().getFirst().resource();
        var traversal = TreeTraversal.of(configuration.tree(), operation, root, CheckSlots.unlimited());
        var step = traversal.next(Moment.START);
        while (!(step instanceof TraversalStep.Finished)) {
            said.add(step instanceof RunAgent run ? run.line() : step.toString());
            step = step instanceof RunAgent run ? traversal.on(new OperationEnded(run.node(), 0), Moment.START)
                    : traversal.next(Moment.START);
        }
        said.add(((TraversalStep.Finished) step).result().success() ? "success" : "failure");
        return said;
    }

    @Test
    void neitherStartsNorKeepsOthersFromBeingStopped() {
        var configuration = read("<drbd name='r0'><address address='1'/></drbd>", Defaults.FOR_INLINE);
        assertThat(traverse(configuration, Operation.START)).last().isEqualTo("failure");
        assertThat(traverse(configuration, Operation.STOP)).last().as("nothing of it ran").isEqualTo("success");
    }

    @Test
    void cannotBeStoppedOnceItRan() {
        var configuration = read("<drbd name='r0'/>", Defaults.FOR_INLINE);
        configuration.tree().adopt(configuration.tree().roots().getFirst());
        assertThat(traverse(configuration, Operation.STATUS)).last().as("it may well run on").isEqualTo("success");
        assertThat(traverse(configuration, Operation.STOP)).last().isEqualTo("failure");
    }
}
