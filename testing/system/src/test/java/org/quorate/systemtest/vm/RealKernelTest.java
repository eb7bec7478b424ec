package org.quorate.systemtest.vm;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/getting-started.md on two virtual machines, and then tests on that cluster what needs a kernel of its
 * own. The logs are in {@code target/vm}.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-vm")
class RealKernelTest {
    /** Maven reports a failure only at the end of the hour. */
    @RegisterExtension
    private static final TestExecutionExceptionHandler REPORT_AT_ONCE = (context, failure) -> {
        System.out.printf("%tT FAILED %s: %s%n", System.currentTimeMillis(), context.getDisplayName(), failure);
        throw failure;
    };

    @TempDir
    private static Path folder;
    private static VirtualSite site;

    @BeforeAll
    static void getStarted() throws IOException {
        var guide = Guide.install(folder);
        site = guide.site();
        guide.getStarted();
    }

    @AfterAll
    static void close() throws IOException {
        if (site != null) {
            try (VirtualSite ending = site) {
                ending.report(Path.of("target", "vm"));
            }
        }
    }

    @Nested
    @Order(1)
    class Recipes extends KernelRecipes {
        Recipes() {
            super(new VirtualCluster(site));
        }
    }

    /** It comes last, because it leaves a node cut off from its disk. */
    @Nested
    @Order(2)
    class Database extends DatabaseFaults {
        Database() {
            super(new VirtualCluster(site));
        }
    }
}
