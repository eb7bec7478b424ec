package org.quorate.benchmarks.lock;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jgroups.JChannel;

/**
 * Three JGroups members in this process, over plain TCP, with CENTRAL_LOCK2. The JGroups that cmand uses has no lock
 * service any more, so an older one is put on the class path and called by reflection.
 */
final class JGroupsLocks implements LockService {
    private static final String STACK = """
            <config>
              <TCP bind_addr="127.0.0.1" bind_port="7800" tcp_nodelay="true"/>
              <TCPPING initial_hosts="127.0.0.1[7800]" port_range="2"/>
              <pbcast.NAKACK2 use_mcast_xmit="false"/>
              <UNICAST3/>
              <pbcast.STABLE/>
              <pbcast.GMS join_timeout="1000" print_local_addr="false"/>
              <CENTRAL_LOCK2/>
            </config>
            """;

    private final List<Object> services = new ArrayList<>();
    private final Method getLock;

    JGroupsLocks() throws Exception {
        var type = Class.forName("org.jgroups.blocks.locking.LockService");
        getLock = type.getMethod("getLock", String.class);
        for (int members = 1; members <= 3; members++) {
            var channel = new JChannel(new ByteArrayInputStream(STACK.getBytes(StandardCharsets.UTF_8)));
            channel.connect("locks");
            if (channel.getView().size() != members) {
                throw new IOException("the JGroups members did not find each other");
            }
            // The coordinator, which holds all locks, is node 3.
            services.addFirst(type.getConstructor(JChannel.class).newInstance(channel));
        }
    }

    @Override
    public Client connect(int node) {
        return (name, action) -> {
            var lock = (Lock) getLock.invoke(services.get(node - 1), name);
            lock.lock();
            action.run();
            lock.unlock();
        };
    }
}
