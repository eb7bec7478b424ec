package org.quorate.rgmanager.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.Fixture;

class StoppingTest {
    private static final ServiceName DB = new ServiceName("service:db");

    /** A record that says "stopped" would make the owner release the locks of what it runs. */
    @Test
    void stopOfARecoveringServiceLeavesAloneAStartThatCameBetween() {
        var cluster = new TracedCluster(Fixture.configuration(2, "<service name='db'/>"), _ -> { });
        cluster.online = List.of(1, 2);
        cluster.records.put(DB, ServiceRecord.unwritten(DB).in(ServiceState.RECOVERING, 0));
        var stopping = new Stopping(new ServiceContext(DB, cluster.around(1)));

        var first = (RequestStep.Write) stopping.stop(ServiceRequest.START_REMOTE, answer -> answer);
        cluster.records.put(DB, first.change().apply(cluster.records.get(DB)).orElseThrow());
        var second = (RequestStep.Write) first.then().get();
        assertThat(second.change().apply(cluster.records.get(DB))).as("it is stopped once more").isPresent();

        cluster.request(2, ServiceRequest.ENABLE, DB, 0, false);

        assertThat(cluster.records.get(DB).owner()).isEqualTo(2);
        assertThat(second.change().apply(cluster.records.get(DB))).isEmpty();
    }
}
