package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A service with instances and a primary, whose agent uses the crm commands. */
interface ReplicaCases extends Cases {
    String ROLES = """
            <check name="open" program="test ! -e /tmp/closed" interval="1" tko="1"/>
            <service name="lead" instances="all" require="open"><ocf name="roles" provider="trio" type="Roles"/>
              <primary><script name="lead" file="/etc/init.d/worker-lead"/></primary></service>
            """;

    @Test
    @Order(16)
    default void primaryIsSwitchedOverAndLeavesANodeThatFailsItsCheck() {
        trio().settle();
        trio().update("</rm>", ROLES + "</rm>");
        trio().await("three instances with scores and checks", () -> trio().clusvcadm(1, "-r", "lead", "-m",
                "amcluster1").status() == 0 && trio().at(2, "clustat").out().contains("score 3"));
        trio().awaitOn(1, "work:lead");
        assertThat(trio().at(3, "clustat", "-s", "service:lead").out().replaceAll(" +", " ")).contains("""
                 amcluster1 primary score 1
                 amcluster2 replica score 2
                 amcluster3 replica score 3
                """);

        trio().put(1, "/tmp/closed", "");

        trio().awaitOn(3, "work:lead");
        assertThat(trio().at(2, "cat", "/tmp/notified").text()).contains("pre demote amcluster3");
        assertThat(trio().at(2, "clustat", "--why", "lead").out()).contains("requires open, which fails on amcluster1")
                .contains("master-roles=3 promoted=yes");
        trio().update(ROLES, "");
        trio().await("it is gone", () -> trio().where("work:lead").isEmpty());
    }

    @Test
    @Order(16)
    default void spareTakesThePlaceOfABrokenInstance() {
        String pair = """
                <service name="pair" instances="2" domain="first1"><ocf name="pair" provider="trio" type="Roles"/>
                  <primary/></service>
                """;
        trio().settle();
        trio().update("</rm>", pair + "</rm>");
        trio().await("two instances", () -> rows("pair").equals(List.of("replica", "primary", "stopped spare")));

        trio().at(2, "sh", "-c", "touch /tmp/pair.broken && rm /run/resource-agents/pair.role").text();
        trio().await("the spare has an instance",
                () -> String.join(", ", rows("pair")).matches("primary, stopped spare; its last .*start.*, replica"));
        assertThat(trio().at(1, "quorate", "check").out()).doesNotContain("service:pair");

        trio().update(pair, "");
        trio().await("it is gone", () -> rows("pair").isEmpty());
    }

    /** The state and the note of each node's instance. */
    default List<String> rows(String service) {
        return trio().seen(1).path("services").valueStream()
                .filter(one -> one.path("name").asString().equals("service:" + service))
                .flatMap(one -> one.path("instances").valueStream())
                .map(row -> (row.path("state").asString() + " " + row.path("note").asString("")).strip()).toList();
    }
}
