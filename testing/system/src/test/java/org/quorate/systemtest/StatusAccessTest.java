package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.wire.server.ReadOnlyServer;

/** All that a user other than root may ask the daemons. A new request is refused until it is listed here. */
class StatusAccessTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cman      | cman.CmanRequest    | StatusQuery NodesQuery ExclusionsQuery WatchdogQuery SilencesQuery
            ccsd      | ccs.CcsRequest      | OutlineQuery ProbesQuery EventsQuery MarginsQuery ResourcesQuery
            fenced    | fence.FenceRequest  | FailuresQuery
            rgmanager | rgmanager.RgRequest | ServicesQuery ManagersQuery LockQuery InstancesQuery ExplainQuery \
            SnapshotQuery FactsQuery
            """)
    void refusesEveryOtherRequest(String module, String requests, String expected) throws Exception {
        var constructor = Class.forName("org.quorate." + module + ".StatusAccess").getDeclaredConstructor();
        constructor.setAccessible(true);
        var allows = ReadOnlyServer.Access.class.getMethod("allows", Object.class);
        var allowed = new ArrayList<String>();
        for (var type : recordsOf(Class.forName("org.quorate.protocol." + requests)).toList()) {
            if (allows.invoke(constructor.newInstance(), example(type)).equals(true)) {
                allowed.add(type.getSimpleName());
            }
        }
        assertThat(allowed).containsExactlyInAnyOrder(expected.split(" +"));
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isRecord() ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(StatusAccessTest::recordsOf);
    }

    private static Object example(Class<?> type) throws ReflectiveOperationException {
        if (type == Turn.class) {
            return new Turn(Turn.Mode.LOOK, "1 1 run");
        } else if (!type.isRecord()) {
            return type.isEnum() ? type.getEnumConstants()[0] : Map.of(int.class, 1, long.class, 1L, boolean.class,
                    true, String.class, "a:b", List.class, List.of(), Map.class, Map.of(), byte[].class, new byte[0])
                    .get(type);
        }
        var types = new ArrayList<Class<?>>();
        var values = new ArrayList<Object>();
        for (var component : type.getRecordComponents()) {
            types.add(component.getType());
            values.add(example(component.getType()));
        }
        return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
    }
}
