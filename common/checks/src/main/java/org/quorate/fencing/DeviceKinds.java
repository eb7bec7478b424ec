package org.quorate.fencing;

import java.util.Comparator;
import java.util.List;
import org.quorate.config.fence.FenceDevice;
import org.quorate.event.DeviceKind;

/** Classifies fence methods for the record of events. */
public final class DeviceKinds {
    private DeviceKinds() {}

    /** The kind of a method with these devices. The device that knows least about the machine counts. */
    public static DeviceKind of(List<FenceDevice> devices) {
        return devices.stream().map(DeviceKinds::of).max(Comparator.naturalOrder()).orElse(DeviceKind.ACCESS);
    }

    private static DeviceKind of(FenceDevice device) {
        if (device.onlyListens()) {
            return DeviceKind.CRASH_DUMP;
        }
        if (device.leavesRunning()) {
            return DeviceKind.ACCESS;
        }
        if (device.switchesOutlet()) {
            return DeviceKind.OUTLET;
        }
        return device.callsSuspendedOff() ? DeviceKind.SUSPENDING : DeviceKind.BOARD;
    }
}
