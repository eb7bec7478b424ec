package org.quorate.rgmanager.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.time.Moment;

/** The locks of three addresses, for which a service has queued ahead of its start. */
class PartLocksTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    private final CoreContext context = new CoreContext(1, Fixture.configuration(2, """
            <service name='web'><ip address='10.0.0.1'/><ip address='10.0.0.2'/><ip address='10.0.0.3'/></service>
            """), Moment.START, 0);
    private boolean hasServiceLock;

    /** S is the grant of the service's lock, a digit that of an address, and T a start that takes its parts. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # events   | released | complete
          S123T    | ''       | true
          ST1T2T3T | ''       | true
          1S23T    | 123      | false
          S213T    | 23       | false
          S132T    | 3        | false
          ST3T1T2T | 3        | false
        """)
    void aLockThatIsGrantedBeforeAnEarlierOneIsReleasedAtOnce(String events, String released, boolean complete) {
        var parts = context.parts();
        parts.queueAhead(WEB, () -> hasServiceLock);
        var asked = effects(ServicesEffect.TakePart.class);
        assertThat(asked).hasSize(3);

        for (char event : events.toCharArray()) {
            switch (event) {
                case 'S' -> hasServiceLock = true;
                case 'T' -> parts.take(WEB, context.configuration());
                default -> parts.granted(asked.get(event - '1').part(), asked.get(event - '1').number());
            }
        }

        assertThat(effects(ServicesEffect.DropPart.class)).map(ServicesEffect.DropPart::part)
                .isEqualTo(released.chars().mapToObj(digit -> asked.get(digit - '1').part()).toList());
        assertThat(parts.has(WEB, context.configuration())).isEqualTo(complete);
    }

    private <T> List<T> effects(Class<T> kind) {
        return context.takeEffects().stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
