package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A clone with several instances on a node becomes a service for each instance. */
class UniqueClonesTest {
    private static String unique(int count, int perNode, String content) {
        return cloned("c", meta("globally-unique=true|clone-max=" + count + "|clone-node-max=" + perNode), content);
    }

    @Test
    void eachInstanceIsToldItsNumber() {
        var result = CibText.of(unique(2, 2, group("g", app("a"), app("b")))).imported();
        assertThat(result.services()).containsExactly("c-0 (a-0(b-0))", "c-1 (a-1(b-1))");
        assertThat(result.elements("ocf").getLast()).contains("name=b-1",
                "CRM_meta_clone=1 CRM_meta_clone_max=2 CRM_meta_clone_node_max=2 CRM_meta_globally_unique=true");
        assertThat(result.status()).isZero();
    }

    @Test
    void capacityLimitsTheInstancesOnANode() {
        var result = CibText.of(unique(3, 2, app("a"))).imported();
        assertThat(result.services()).hasSize(3).allMatch(service -> service.contains(" needs=instances-of-c=1 "));
        assertThat(result.elements("clusternode")).allMatch(node -> node.endsWith(" capacity=instances-of-c=2"));
    }

    @Test
    void eachInstanceGetsItsOwnAddress() {
        var result = CibText.of(unique(2, 1, primitive("a", "ocf:heartbeat:IPaddr2",
                parameters("ip=10.0.0.9|unique_clone_address=true")))).imported();
        assertThat(result.elements("ocf")).map(element -> element.replaceAll(".*IPaddr2 | \\[.*", ""))
                .containsExactly("ip=10.0.0.9", "ip=10.0.0.10");
    }

    @Test
    void aConstraintNamesAllInstancesOrOne() {
        var result = CibText.of(unique(2, 2, app("a")), app("db"), app("web")).constraints(order("db", "c"),
                location("c", "n3", "-INFINITY"), order("c", "web").replace("/>", "first-instance='1'/>")).imported();
        assertThat(result.services()).containsExactly("c-0 domain=only-n1-n2 depend=service:db (a-0)",
                "c-1 domain=only-n1-n2 depend=service:db (a-1)", "db (db)", "web depend=service:c-1 (web)");
    }

    @Test
    void whatFollowsTheCloneWaitsForAllInstances() {
        var result = CibText.of(unique(2, 2, app("a")), app("web")).constraints(order("c", "web")).imported();
        assertThat(result.services()).contains("web depend=service:c-0 service:c-1 (web)");
        assertThat(result.kinds("c-then-web")).containsExactly("approximated");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<rsc_colocation id='x' rsc='web' with-rsc='c' score='INFINITY'/>",
        "<rsc_order id='x'><resource_set><resource_ref id='c'/><resource_ref id='web'/></resource_set></rsc_order>",
        "<rsc_order id='x' first='plain' first-instance='0' then='web'/>",
        "<rsc_colocation id='x' rsc='web' with-rsc='b:1' score='INFINITY'/>"})
    void whatNoRuleCanSayHoldsTheFollowerBack(String constraint) {
        var result = CibText.of(unique(2, 2, app("a")), cloned("plain", app("b")), app("web")).constraints(constraint)
                .imported();
        assertThat(result.kinds("x")).containsExactly("left out");
        assertThat(result.services()).contains("web autostart=0 (web)");
    }
}
