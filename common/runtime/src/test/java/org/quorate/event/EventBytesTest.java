package org.quorate.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.redaction.Withheld;

class EventBytesTest {
    private static final List<Recorded> THREE = List.of(new Recorded("n1", 1, new ClusterEvent.NodeLost("n2", 7, true)),
            new Recorded("n1", 2, new ClusterEvent.CommandGiven("QEV\001 数据库", "root")),
            new Recorded("n3", 3, new ClusterEvent.NodeJoined("n2", 8)));

    /** One event of each kind. Each text is the name of its component. */
    private static List<ClusterEvent> allKinds() throws ReflectiveOperationException {
        var all = new ArrayList<ClusterEvent>();
        for (var type : ClusterEvent.class.getDeclaredClasses()) {
            if (type.isRecord()) {
                var parts = type.getRecordComponents();
                all.add((ClusterEvent) type.getConstructor(Stream.of(parts).map(RecordComponent::getType)
                        .toArray(Class<?>[]::new)).newInstance(Stream.of(parts).map(EventBytesTest::value).toArray()));
            }
        }
        return all;
    }

    private static Object value(RecordComponent part) {
        return switch (part.getType().getSimpleName()) {
            case "String" -> "<" + part.getName() + ">";
            case "List" -> List.of("<" + part.getName() + ">");
            case "boolean" -> true;
            case "int" -> 5;
            case "long" -> 5_000_000_000L;
            default -> part.getType().getEnumConstants()[0];
        };
    }

    @Test
    void everyKindComesBackAndHasALine() throws ReflectiveOperationException {
        var all = allKinds().stream().map(event -> new Recorded("n1", 9, event)).toList();

        assertThat(EventBytes.read(EventBytes.of(all))).hasSizeGreaterThan(14).isEqualTo(all);
        assertThat(all).allSatisfy(one -> assertThat(EventText.of(one.event())).isNotBlank().doesNotContain("null"));
    }

    @Test
    void otherUsersGetNoWordsOfAgentsAndNoLogins() throws ReflectiveOperationException {
        assertThat(allKinds()).allSatisfy(event -> assertThat(Withheld.from(event).toString())
                .doesNotContain("<why>", "<error>", "<detail>", "<text>", "<devices>"));
        // The one "by" that stays is the node that has fenced.
        assertThat(allKinds()).filteredOn(event -> Withheld.from(event).toString().contains("<by>"))
                .singleElement().isInstanceOf(ClusterEvent.NodeFenced.class);
    }

    @Test
    void formatOneStaysReadable() {
        assertThat(HexFormat.of().formatHex(EventBytes.of(THREE.subList(0, 1)))).isEqualTo("514556010000003fb56d0619"
                + "bf646e6f6465626e3162617401646b696e64696e6f64652d6c6f7374656576656e74581a"
                + "bf646e6f6465626e326565706f6368076771756f72617465f5ffff");
    }

    @Test
    void aTornEntryCostsOnlyItself() {
        byte[] second = EventBytes.of(THREE.subList(1, 2));
        for (int length = 0; length < second.length; length++) {
            var file = new ByteArrayOutputStream();
            file.writeBytes(EventBytes.of(THREE.subList(0, 1)));
            file.writeBytes(Arrays.copyOf(second, length));
            assertThat(EventBytes.read(file.toByteArray())).containsExactly(THREE.getFirst());

            file.writeBytes(EventBytes.of(THREE.subList(2, 3)));
            assertThat(EventBytes.read(file.toByteArray())).containsExactly(THREE.getFirst(), THREE.getLast());
        }
    }

    @Test
    void anyFlippedBitCostsExactlyOneEntry() {
        byte[] whole = EventBytes.of(THREE);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] damaged = whole.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);

            assertThat(EventBytes.read(damaged)).as("bit %d", bit).hasSize(2).isSubsetOf(THREE);
        }
    }
}
