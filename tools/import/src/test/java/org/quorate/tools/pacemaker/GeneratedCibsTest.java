package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.colocation;
import static org.quorate.tools.pacemaker.CibText.group;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.monitored;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.pairs;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.promotable;
import static org.quorate.tools.pacemaker.CibText.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/** Random and very large CIBs give a valid result that drops nothing silently; see {@link Imported#verified}. */
class GeneratedCibsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.cibs", 70) * Integer.getInteger("quorate.factor", 1);
    private static final int LARGE = 2000;

    @Test
    void anyMixOfResourcesAndConstraintsConverts() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + Sample.of(SEEDS); seed++) {
            CibText cib = new Generator(new Random(seed)).cib();
            try {
                cib.imported();
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("seed " + seed + "\n" + cib, failed);
            }
        }
    }

    @Test
    void aLongChainOfServicesConverts() {
        var cib = CibText.of(app("r0"));
        IntStream.range(1, LARGE).forEach(i -> cib.resources(app("r" + i)).constraints(order("r" + i, "r" + (i - 1))));
        assertThat(cib.imported().services()).hasSize(LARGE).startsWith("r0 depend=service:r1 (r0)");
    }

    @Test
    void aHugeGroupKeepsItsOrderWithinTheLimitOfDepth() {
        List<String> ids = IntStream.range(0, LARGE).mapToObj(i -> "r" + i).toList();
        String service = CibText.of(group("g", ids.stream().map(CibText::app).toArray(String[]::new))).imported()
                .services().getFirst();
        assertThat(service.substring("g (".length()).split("[() ]+")).containsExactlyElementsOf(ids);
    }

    private static final class Generator {
        private final Random random;
        private final List<String> ids = new ArrayList<>();

        Generator(Random random) {
            this.random = random;
        }

        CibText cib() {
            var cib = new CibText(1 + random.nextInt(3)).node("n1", pairs("utilization", "cpu=2"))
                    .options(pick("", "", "symmetric-cluster=false", "placement-strategy=balanced"));
            for (int i = 2 + random.nextInt(6); i > 0; i--) {
                cib.resources(resource());
            }
            for (int i = random.nextInt(14); i > 0; i--) {
                cib.constraints(constraint().replaceFirst("id='[^']*'", "id='c" + i + "'"));
            }
            return cib;
        }

        private String resource() {
            return switch (random.nextInt(7)) {
                case 0, 1 -> promotable(id(), options(), content());
                case 2 -> cloned(id(), options(), content());
                default -> content();
            };
        }

        private String content() {
            return random.nextInt(3) == 0 ? group(id(), options(), one(), one(), one()) : one();
        }

        private String one() {
            String agent = random.nextInt(4) > 0 ? "ocf:test:app" : pick("lsb:same", "ocf:heartbeat:VirtualDomain",
                    "ocf:heartbeat:IPaddr2", "ocf:pacemaker:ping", "stonith:fence_xvm", "ocf:pacemaker:controld");
            return monitored(id(), agent, options(), parameters("host_list=g"),
                    pairs("utilization", pick("", "", "cpu=1")));
        }

        private String options() {
            return random.nextInt(4) > 0 ? "" : meta(pick("target-role=Stopped", "ordered=false", "collocated=false",
                    "clone-max=1", "clone-max=0", "migration-threshold=2", "critical=false", "priority=5",
                    "clone-max=2", "globally-unique=true|clone-node-max=2|clone-max=3"));
        }

        private String constraint() {
            String score = pick("INFINITY", "INFINITY", "INFINITY", "-INFINITY", "100", "-100");
            return switch (random.nextInt(8)) {
                case 0, 1, 2 -> order(any() + action(), any() + action(),
                        pick("", "", "kind='Optional'", "symmetrical='false'"));
                case 3, 4, 5 -> colocation(any() + role(), any() + role(), score);
                case 6 -> location(any(), pick("n1", "n2"), pick("-INFINITY", "50"));
                default -> rule(any(), "score='" + score + "'", pick("pingd lte 0", "#uname ne n1", "up ne 1"));
            };
        }

        private String action() {
            return pick("", "", "", ":start", ":promote", ":promote", ":stop", ":demote");
        }

        private String role() {
            return pick("", "", "", ":Promoted", ":Promoted", ":Promoted", ":Slave");
        }

        private String id() {
            ids.add("r" + ids.size());
            return ids.getLast();
        }

        private String any() {
            return ids.get(random.nextInt(ids.size()));
        }

        private String pick(String... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
