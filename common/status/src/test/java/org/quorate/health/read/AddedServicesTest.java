package org.quorate.health.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;

class AddedServicesTest {
    private static RgReply.Services stopped(String... names) {
        return new RgReply.Services(true,
                Stream.of(names).map(ServiceName::parse).map(ServiceRecord::unwritten).toList());
    }

    @Test
    void excusesOnlyAServiceThatItSawAppearAndNotForLong() {
        var added = new AddedServices();
        assertThat(added.in(new RgReply.Services(false, List.of()), 100_000)).isEmpty();
        assertThat(added.in(stopped("old"), 100_000)).isEmpty();
        assertThat(added.in(stopped("old", "new"), 101_000)).containsExactly(ServiceName.parse("new"));
        assertThat(added.in(stopped("old", "new"), 106_000)).isEmpty();
    }
}
