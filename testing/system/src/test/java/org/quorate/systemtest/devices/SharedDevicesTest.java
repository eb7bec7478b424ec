package org.quorate.systemtest.devices;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.devices.imitation.DeviceType;

/** The {@link Row}s of the agents whose one device switches all nodes. */
@Tag("installed")
@Tag("part-devices")
class SharedDevicesTest {
    @TempDir
    private Path folder;

    @Test
    void aBladeCenterWithASlowLoginFences() throws Exception {
        Row.run(folder, DeviceType.BLADECENTER, List.of(Kind.SLOW_LOGIN));
    }

    @Test
    @Tag("nightly")
    void eachKindOfBladeCenterFences() throws Exception {
        Row.run(folder, DeviceType.BLADECENTER);
    }

    @Test
    @Tag("nightly")
    void eachKindOfVcenterFences() throws Exception {
        Row.run(folder, DeviceType.VCENTER);
    }

    @Test
    @Tag("nightly")
    void eachKindOfPowerStripFences() throws Exception {
        Row.run(folder, DeviceType.POWER_STRIP);
    }
}
